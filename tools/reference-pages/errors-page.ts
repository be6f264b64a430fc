import { errorMeanings } from './error-meanings.ts'

export function errorsPage(): string {
  const sections = Object.entries(errorMeanings).map(
    ([code, { happened, fix }]) => `## ${code}\n\n${happened}\n\n${fix}`,
  )
  return `# Errors

<!-- Written by npm run generate:reference -->

Inorder throws an \`OutboxError\` with one of these codes. \`problems\` lists each fault, and \`cause\` is the underlying error. Match the \`code\`, never the text.
An error of PostgreSQL [keeps its SQLSTATE](database.md#when-a-connection-fails). An error of a broker is not thrown, but
[becomes the outcome of an event](failures.md#when-an-event-fails).

${sections.join('\n\n')}
`
}
