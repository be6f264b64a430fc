export const root: string
export function toolOptions(): { cwd: string; shell: boolean; env: NodeJS.ProcessEnv }
export function runTool(name: string, args: readonly string[], options?: { cwd?: string }): Promise<string>
