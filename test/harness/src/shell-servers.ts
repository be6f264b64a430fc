/** Clients read most of these variables by themselves, and MikroORM even prefers them to the address that it is given. */
const ofServers =
  /^(PG[A-Z_]+|\w*DATABASE_URL\w*|(AWS|KAFKA|MIKRO_ORM|NATS|OTEL|RABBITMQ|REDIS|SNS|SQS)_\w+|INORDER_(SCHEMAS?|CONSUMERS|OUTBOXES|(BROKER|DASHBOARD|HTTP|RELAY)_\w+))$/

/** These variables name no server, and the address in INORDER_TEST_POSTGRES may need them to log in. */
const ofLogin = /^PG(USER|PASSWORD|PASSFILE)$/

/**
 * Removes the variables with which a shell describes the user's own servers, so that neither this process nor its children can reach
 * those servers. Every command that starts private servers calls this first. Settings of the tests, such as INORDER_TEST_REDIS, stay.
 */
export function forgetShellServers(env: NodeJS.ProcessEnv = process.env): void {
  const needsLogin = (env.INORDER_TEST_POSTGRES ?? '') !== ''
  for (const name of Object.keys(env))
    if (ofServers.test(name) && !(needsLogin && ofLogin.test(name))) Reflect.deleteProperty(env, name)
}
