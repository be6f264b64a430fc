/** Lists our own files relative to the root, with / on every system. */
export function ownFiles(root: string, folder?: string): string[]

/** Returns the lines of a lock file that contain a download address. */
export function lockFileFaults(content: string): string[]

/** Returns the lines of a file that name one of these folders or a home folder. */
export function machinePathFaults(path: string, content: string, machineFolders: string[]): string[]
