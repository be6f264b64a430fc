// The entry point `@inorder/core/redact` is internal. It exists for the other packages of Inorder, and stays importable.

export { redact, redactForeign } from '../contract/redact.ts'
