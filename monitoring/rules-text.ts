import { stringify } from 'yaml'
import { type Alert, alertAnchor, alerts, recordedSeries } from './alerts.ts'

const head = `# Alert rules for an outbox of Inorder, for \`rule_files\` of Prometheus. Each links to a page that says what to do.
# Written by \`npm run generate:monitoring\` from monitoring/alerts.ts.
`

/** The rules in Prometheus format. `site` is the address of the documentation. Pure. */
export function rulesText(site: string): string {
  const ruleOf = (alert: Alert): object => ({
    alert: alert.name,
    expr: alert.expr,
    ...(alert.for === undefined ? {} : { for: alert.for }),
    labels: { severity: alert.severity },
    annotations: annotationsOf(alert, site),
  })
  const groups = [
    { name: 'inorder-delivery', rules: recordedSeries },
    { name: 'inorder-alerts', rules: alerts.map(ruleOf) },
  ]
  return head + stringify({ groups }, { lineWidth: 0 })
}

/** The texts of the alert, with a link to its section in the docs. */
export function annotationsOf(alert: Alert, site: string): Readonly<Record<string, string>> {
  return {
    summary: alert.summary,
    description: alert.description,
    runbook_url: `${site}/how-to/alerts#${alertAnchor(alert)}`,
  }
}
