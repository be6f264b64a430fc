/**
 * Where Inorder reports what needs a person: pino, `console`, or any object with these methods. pino and bunyan get fields and a
 * message. Every other logger gets one text.
 */
export interface Logger {
  /** The end of a fault. */
  info?(text: string): unknown
  /** A fault that Inorder retries. */
  warn(text: string): unknown
  /** An operator has to act. */
  error(text: string): unknown
}
