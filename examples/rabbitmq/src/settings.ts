import { existsSync } from 'node:fs'

if (existsSync('.env')) process.loadEnvFile('.env')

/** The value of an environment variable. Ends the program if it is not set. */
export function setting(name: string): string {
  const value = process.env[name]
  if (value !== undefined && value !== '') return value
  console.error(`${name} is not set. Copy .env.example to .env, and write your addresses into it.`)
  process.exit(1)
}
