import { httpPublisher } from '@inorder/relay-http'

const endpoint = { url: 'https://customer.example/hooks', secrets: process.env.WEBHOOK_SECRET ?? '' }
export const publisher = httpPublisher({ endpoint })
