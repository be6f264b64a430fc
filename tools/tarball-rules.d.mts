/** Returns the faults of the files in a tarball, given their contents by path. */
export function fileFaults(files: ReadonlyMap<string, string>): string[]
/** Returns the faults of a tarball's package.json. */
export function manifestFaults(manifest: Readonly<Record<string, unknown>>): string[]
/** The entry points of a package.json: import name, and file without extension. */
export function entryPoints(manifest: object): { name: string; file: string }[]
