import { given, Html, html } from '../html.ts'
import { allowInline, send } from '../responses.ts'

const style =
  'body{font:16px/1.5 system-ui,sans-serif;max-width:40rem;margin:4rem auto;padding:0 1rem}h1{font-size:1.25rem}input,button{font:inherit;padding:.25rem .5rem}'

/** A page that loads nothing and names nothing of the outbox, so that any visitor may see it. */
export function refusalPage(status: number, text: string, help?: Html): Response {
  const page = html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>Inorder</title><style>${new Html(style)}</style>
</head>
<body><main><h1>${given(text, 1000)}</h1>${help}</main></body>
</html>
`
  const response = send(status, page.text)
  allowInline(response, 'style', style)
  return response
}
