// A function that routes events can ask for a payload or for headers that are not loaded yet. Its answer is then only a guess, and the
// event waits in a line of that guess. No breaker and no rate limit applies to such a line. Once the event is loaded, it is published at
// once if its real destination has neither, and otherwise its key moves to the line of that destination.

export const guessOf = (destination: string): string => `\0${destination}`

export const isGuess = (destination: string): boolean => destination.startsWith('\0')
