import { register } from 'node:module'

// Loaded before everything else, as replace-module.mjs?from=SPECIFIER&to=MODULE, in a process that is to import one module
// in place of another.
const { searchParams } = new URL(import.meta.url)
const from = JSON.stringify(searchParams.get('from'))
const to = JSON.stringify(searchParams.get('to'))
const hook = `export const resolve = (specifier, context, next) => next(specifier === ${from} ? ${to} : specifier, context)`
register(`data:text/javascript,${encodeURIComponent(hook)}`)
