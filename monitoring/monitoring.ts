import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { monitoringFiles } from './monitoring-files.ts'

// `npm run generate:monitoring`: writes the alert rules and the dashboard from their descriptions.

const folder = fileURLToPath(new URL('.', import.meta.url))
for (const [name, text] of monitoringFiles()) {
  const isNew = readFileSync(`${folder}${name}`, { encoding: 'utf8', flag: 'a+' }) !== text
  if (isNew) writeFileSync(`${folder}${name}`, text)
  console.log(`${isNew ? 'written' : 'as it was'}: monitoring/${name}`)
}
