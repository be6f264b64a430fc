/** How far one broker, client or service is tested. User pages link to this table instead of repeating it. */
interface TestedVersions {
  readonly system: string
  readonly suite?: string
  readonly once?: string
  readonly untested?: string
}

export const testedVersions: readonly TestedVersions[] = [
  {
    system: 'Kafka',
    suite:
      'Kafka 4.1 on one node and on three, with PLAIN, SCRAM and TLS. The clients are kafkajs 2.2.4 and @platformatic/kafka 1.35.',
    once: '@platformatic/kafka 2.15, with the conformance suite only. Kafka behind a proxy that offers only the request versions of Redpanda 24.3.',
    untested: 'Amazon MSK and Redpanda themselves',
  },
  {
    system: 'RabbitMQ',
    suite: 'RabbitMQ 3.10 and 4.2 with amqplib 2.3, on classic and quorum queues',
    once: 'amqplib 0.10',
  },
  {
    system: 'Redis',
    suite: 'Redis 7.0 with ioredis 6.0: one server, Sentinel and a cluster',
    once: 'Redis 8, Valkey 8.1 and ioredis 5.11',
    untested: 'Hosted services, such as ElastiCache',
  },
  {
    system: 'SQS and SNS',
    suite:
      'SQS on the emulators ElasticMQ 1.7 and fauxqs 1.9, and SNS on fauxqs. For throttling, permissions and KMS, the tests imitate the errors that AWS documents.',
    untested:
      'AWS itself, with its limits and the cases in which SNS drops messages. The emulators differ from SQS: fauxqs refuses characters above U+FFFF, and ElasticMQ measures a message in characters instead of bytes.',
  },
  {
    system: 'Webhooks',
    suite: 'HTTP and HTTPS servers of Node.js. The package standardwebhooks 1.4 verifies the signatures.',
  },
  {
    system: 'Poolers and hosted PostgreSQL',
    suite:
      'PgBouncer in transaction mode, Pgpool-II with a standby, and the texts of login errors from Neon and Supabase',
    untested: 'RDS Proxy, Neon, Supabase and its pooler Supavisor',
  },
  {
    system: 'Citus',
    once: 'The release tests for Citus, which CI skips, ran on Citus 13.2 with PostgreSQL 15. They crash the coordinator and the workers, and move shards.',
    untested: 'Failover of a node to its standby, and hosted Citus',
  },
  {
    system: 'Database libraries',
    suite:
      'pg 8.23, postgres.js 3.4 and 4.3, Prisma 7.10 and 8.0, Drizzle 0.45, Kysely 0.28 and 0.29, Knex 3.3, TypeORM 1.1, MikroORM 6.6 and 7.2, and Sequelize 6.37',
    once: 'Commit, rollback and a relay with pg 8.0, Prisma 6.19, Drizzle 0.36, Kysely 0.27, Knex 1 and TypeORM 0.3',
  },
  {
    system: 'TypeScript',
    once: 'The samples of the manual compile with TypeScript 5.4, and do not with 5.3.',
  },
]
