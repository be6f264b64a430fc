import { httpPublisher } from '@inorder/relay-http'

const secret = process.env.WEBHOOK_SECRET ?? ''

export const publisher = httpPublisher({
  endpoint: { url: 'https://customer.example/hooks', secrets: secret },
})

export const internalPublisher = httpPublisher({
  endpoint: { url: 'https://billing.internal/hooks', secrets: secret },
  allowAddresses: ['10.1.0.0/16'],
})
