import { startChild } from '@inorder/harness'

/** A process that answers each message with one message. */
export interface AskedProcess<Question, Answer> extends AsyncDisposable {
  /** One question at a time. Rejects when the process ends before it answers. */
  ask(question: Question): Promise<Answer>
}

/** Resolves when the program has loaded, so that compiling is not measured. */
export async function openProcess<Question extends object, Answer>(
  program: URL,
  name: string,
  nodeOptions: readonly string[],
  orders: object = {},
  inherited: readonly string[] = process.execArgv,
): Promise<AskedProcess<Question, Answer>> {
  let hear: (answer: Answer) => void = () => undefined
  const child = startChild<Question>(program, { ...orders, name }, (answer) => hear(answer as Answer), [
    ...inherited,
    ...nodeOptions,
  ])
  await child.started
  return {
    ask: (question) =>
      new Promise((resolve, reject) => {
        hear = resolve
        void child.ended.then((how) => reject(new Error(`The process of ${name} ended with ${how}.`)))
        child.send(question)
      }),
    async [Symbol.asyncDispose]() {
      child.kill()
      await child.ended
    },
  }
}
