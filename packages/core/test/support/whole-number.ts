/** Reads a variable that replaces a number of a property test, such as its seed. */
export function wholeNumber(name: string, usual: number): number {
  const given = process.env[name] ?? String(usual)
  if (!/^\d+$/.test(given)) throw new Error(`${name} must be a whole number, but is "${given}".`)
  return Number(given)
}
