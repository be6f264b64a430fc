name: Something is lost, late, doubled or out of order
description: Or it does anything else that the documentation does not say.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        Leave out payloads, keys and addresses that are not for everyone to read. For a hole in security use "Report a
        vulnerability" on the page Security instead.
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: arrived
    attributes:
      label: What arrived, in which order?
      description: >-
        For one key: its event ids or outbox ids in the order at the broker, and in the order in the table. The report of
        `operator.verify` names the keys.
      render: text
  - type: textarea
    id: reproduce
    attributes:
      label: How can we reproduce it?
      description: The smallest program or test is best. Or the transactions and the moment at which something failed.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      placeholder: "@inorder/core 0.1.0, @inorder/relay-kafka 0.1.0, kafkajs 2.2.4, Node.js 26.15"
    validations:
      required: true
  - type: input
    id: postgres
    attributes:
      label: PostgreSQL, and what stands before it
      placeholder: 16.4, Amazon RDS, PgBouncer in transaction mode
    validations:
      required: true
  - type: input
    id: broker
    attributes:
      label: Broker and its version
      placeholder: Kafka 4.1 with 3 brokers, 12 partitions
    validations:
      required: true
  - type: textarea
    id: ordering
    attributes:
      label: Settings of order
      description: >-
        Options of createOutbox, relay and publisher, above all batchSize, maxAttempts, onExhausted, serializeWrites and
        shards. How many relays run, and whether the outbox or the broker was failing over.
      render: text
    validations:
      required: true
  - type: textarea
    id: log
    attributes:
      label: Errors and signals
      description: Codes and texts of errors, and what `onSignal` reported around that time.
      render: text
