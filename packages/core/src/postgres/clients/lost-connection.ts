import { withCauses } from '../../kit/reason-of.ts'

/** Of a socket that was open, of postgres.js and its like, and of Prisma. */
const codes =
  /^(ECONNRESET|ECONNABORTED|EPIPE|ETIMEDOUT|E(HOST|NET)UNREACH|P1017|DRIVER\.NOT_CONNECTED)$|CONNECTION_(CLOSED|ENDED|DESTROYED)$/

/** pg, libpq and TypeORM give these errors no code, and some libraries keep only the text of an error. */
const texts =
  /Connection terminated|is not queryable|closed the connection|no connection to the server|runner already released|ECONNRESET|EPIPE|ConnectionClosed/

/** Whether an error without a SQLSTATE comes from a driver that has lost its connection. */
export function saysConnectionLost(error: unknown): boolean {
  return withCauses(error).some((each) => {
    const { code, message } = each as { readonly code?: unknown; readonly message?: unknown }
    return codes.test(String(code)) || texts.test(String(message))
  })
}
