// `npm run bump` writes this file. Reading package.json would fail in a bundle.
export const version = '0.13.0'
