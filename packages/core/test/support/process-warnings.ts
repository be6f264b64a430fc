import { onTestFinished } from 'vitest'

/** Returns a list that gets the text of each process warning of Inorder until the test ends. */
export function collectWarnings(): string[] {
  const texts: string[] = []
  function note({ name, message }: Error): void {
    if (name === 'InorderWarning') texts.push(message)
  }
  process.on('warning', note)
  onTestFinished(() => void process.off('warning', note))
  return texts
}
