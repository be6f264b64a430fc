/** Resolves with the links and images that are broken on GitHub as text, or with '' if there are none. */
export function checkLinks(root: string): Promise<string>
