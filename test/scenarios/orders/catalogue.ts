import { apiDiesAfterCommit } from './named/api-dies-after-commit.ts'
import { brokerDown } from './named/broker-down.ts'
import { handlerFails } from './named/handler-fails.ts'
import { noFault } from './named/no-fault.ts'
import { poisonPayload } from './named/poison-payload.ts'
import { postgresDown } from './named/postgres-down.ts'
import { relayDiesAfterAck } from './named/relay-dies-after-ack.ts'
import { twoRelays } from './named/two-relays.ts'
import type { ScenarioPlan } from './scenario-plan.ts'

/** In the order of the table in the README of the example. */
export const catalogue: readonly ScenarioPlan[] = [
  noFault,
  brokerDown,
  apiDiesAfterCommit,
  relayDiesAfterAck,
  twoRelays,
  postgresDown,
  poisonPayload,
  handlerFails,
]
