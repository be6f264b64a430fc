import type { Logger } from '@inorder/core'
import { Logger as NestLogger } from '@nestjs/common'
import { warn } from '@inorder/core/internal/kit'

interface Logging {
  readonly logger?: Logger | undefined
  readonly onSignal?: unknown
}

/** Gives a relay or a consumer the logger of Nest, unless the application has chosen another way to log its problems. */
export function withNestLogger<Options extends Logging>(options: Options, outbox: Logging = {}): Options {
  const { logger = outbox.logger, onSignal }: Logging = { ...options }
  return logger === undefined && onSignal === undefined ? { ...options, logger: nestLogger() } : options
}

function nestLogger(): Logger {
  const nest = new NestLogger('Inorder')
  function report(level: 'warn' | 'error', text: string): void {
    // An application with `logger: false` has no logger, and its failed events must not go unnoticed.
    if ((nest.localInstance as unknown) === undefined) warn(text)
    else nest[level](text)
  }
  return {
    info: (text) => nest.log(text),
    warn: (text) => report('warn', text),
    error: (text) => report('error', text),
  }
}
