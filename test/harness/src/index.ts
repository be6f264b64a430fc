export { type Child, startChild } from './child-process.ts'
export { citusAvailable, type CitusCluster, type CitusNode, startCitus } from './citus.ts'
export { currentCommit } from './current-commit.ts'
export { type DebeziumOptions, debeziumVersions, fetchDebezium, startDebezium } from './debezium.ts'
export { documentedGrants } from './documented-grants.ts'
export { type ElasticMqServer, startElasticMq } from './elasticmq.ts'
export { extractCommit, extractReleasedCore, latestRelease, type ReleasedCore } from './extract-commit.ts'
export { type FauxqsServer, startFauxqs } from './fauxqs.ts'
export { freePort } from './free-port.ts'
export { dropDatabasesAfter, freshDatabase } from './fresh-database.ts'
export { type KafkaOptions, type KafkaServer, startKafka, startKafkaCluster, withKafkaClient } from './kafka.ts'
export { createKafkaTopics } from './kafka-topics.ts'
export { type NatsServer, startNats } from './nats.ts'
export { type NginxOptions, startNginx } from './nginx.ts'
export type { OwnServer } from './own-server.ts'
export { liveWithParent, monotonicTime, readOrders, tellParent } from './parent-channel.ts'
export { type PgBouncerOptions, type PgBouncerServer, startPgBouncer } from './pgbouncer.ts'
export { startPgpool } from './pgpool.ts'
export { createDatabase, type PostgresOptions, type PostgresServer, startPostgres } from './postgres.ts'
export type { PostgresMajor } from './postgres-majors.ts'
export { programOnPath } from './program-on-path.ts'
export { type RabbitMqOptions, type RabbitMqServer, startRabbitMq } from './rabbitmq.ts'
export { createRandom, deal, type Random } from './random.ts'
export {
  type RedisOptions,
  type RedisServer,
  startClusterNode,
  startRedis,
  startRedisCluster,
  startSentinel,
} from './redis.ts'
export {
  available,
  borrowRedis,
  givenUrl,
  howToInstall,
  lacking,
  type ServerName,
} from './require-server.ts'
export {
  lastJson,
  type Program,
  type ProgramEnd,
  runCommand,
  startCommand,
  startGuarded,
  startProgram,
} from './run-program.ts'
export { createServerFolder } from './server-folder.ts'
export { forgetShellServers } from './shell-servers.ts'
export { type StandbyOptions, type StandbyServer, startStandby, takeBaseBackup } from './standby.ts'
export { startProxy, type TcpProxy } from './tcp-proxy.ts'
export { type Runtime, runtimeProgram } from './runtimes.ts'
export { until } from './until.ts'
export { startVerdaccio, type VerdaccioServer } from './verdaccio.ts'
export { guardProcess, releaseProcess } from './watchdog.ts'
