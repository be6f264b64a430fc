// The entry point `@inorder/core/cloudevents`: what adapters share for their option `cloudEvents`.
export {
  cloudEventHeaders,
  cloudEventsOption,
  type CloudEventsOptions,
  type Envelope,
  envelopeFor,
} from '../kit/adapter/cloud-events-envelope.ts'
