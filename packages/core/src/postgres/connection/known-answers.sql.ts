import { createHash } from 'node:crypto'

/**
 * Gives the one text that `query` returns, or an empty text if the parameter `hash` shows that the client has it already.
 *
 * A statement that runs by the clock mostly has the same answer as before, and hosted databases charge for every byte that they
 * send. The server still does all the work, so the client learns of each change. `offset 0` makes it build the text only once.
 */
export function unlessKnownSql(query: string, hash: string): string {
  return `(select case when sha256(convert_to(answer, 'UTF8')) = decode(${hash}::text, 'hex') then '' else answer end
  from (${query} offset 0) asked(answer))`
}

/** What the client knew when it sent a statement with `unlessKnownSql`. */
export interface KnownAnswer {
  /** The value of the statement's parameter. */
  readonly hash: string | null
  /** Returns the whole text, given what the server has sent. */
  complete(sent: string): string
}

export const noKnownAnswer: KnownAnswer = { hash: null, complete: (sent) => sent }

/** With more characters than this, it forgets all answers. They are enough for the sweeps of about 50,000 blocked keys. */
const mostCharacters = 4_000_000
/** Each answer counts as this many characters more, because short answers take memory too. */
const charactersOfAnEntry = 200

/** Remembers the last answer to each question. Forgetting an answer only costs its bytes once more. */
export class KnownAnswers {
  readonly #answers = new Map<string, { readonly text: string; readonly hash: string }>()
  #characters = 0

  to(question: string): KnownAnswer {
    const known = this.#answers.get(question)
    return {
      hash: known?.hash ?? null,
      complete: (sent) => {
        if (sent === '' && known !== undefined) return known.text
        this.#remember(question, sent)
        return sent
      },
    }
  }

  #remember(question: string, text: string): void {
    this.#characters += text.length - (this.#answers.get(question)?.text.length ?? -charactersOfAnEntry)
    this.#answers.set(question, { text, hash: createHash('sha256').update(text).digest('hex') })
    if (this.#characters <= mostCharacters) return
    this.#answers.clear()
    this.#characters = 0
  }
}
