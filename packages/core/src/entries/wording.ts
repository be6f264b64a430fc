// The entry point `@inorder/core/wording` is internal. It exists for the other packages of Inorder, and stays importable, but the
// texts that its functions return may change. It gets no new names: those belong in `internal.ts`.

export {
  commandFor,
  commandWords,
  withLabel,
  consumerOfSchema,
  inlineCommand,
  mapCommands,
  shellWord,
  splitAdvice,
} from '../kit/printed-command.ts'
export { amount, fineSpan, named, plural, printable, span } from '../kit/wording.ts'
export { problemCommand } from '../operate/health/problem-command.ts'
export { stateAmong } from '../operate/inspect/state-among.ts'
export { damageType, isErased, isEvent, stateOfRow, unreadableTopic } from '../postgres/schema/rows.sql.ts'
export { stateName } from '../postgres/schema/vocabulary.ts'
