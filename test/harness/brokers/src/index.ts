export { anybody, type BrokerAddress, publisherFor, readerFor, receiverFor } from './address.ts'
export { type Broker, type PlainMessage, type ServerFault, serverFaults } from './broker.ts'
export { type BrokerName, brokerPlans, canStartBroker, startBroker } from './start-broker.ts'
