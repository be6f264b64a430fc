// npm would publish the manifest as it is, and a version with `workspace:` ranges cannot be installed.
console.error(
  'A package cannot be published from its folder. Run `npm run release` in the root: see docs/contributing/releases.md.',
)
process.exitCode = 1
