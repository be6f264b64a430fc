import { readFileSync } from 'node:fs'
import { available } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { alerts } from '../../monitoring/alerts.ts'
import { alertCases, ruleCase } from './alert-cases.ts'
import { promtool, rulesFile, tryRules } from './promtool.ts'

test('every alert has a case in which it fires, and one in which it does not', () => {
  for (const { name } of alerts)
    for (const how of ['fires', 'is silent'])
      expect(
        alertCases.some(({ alertname, fires }) => alertname === name && fires === how),
        `${name} ${how}`,
      ).toBe(true)
})

test('every alert has a case that checks its text', () => {
  const worded = new Set(alertCases.filter(({ summary }) => summary !== undefined).map(({ alertname }) => alertname))
  expect(alerts.filter(({ name }) => !worded.has(name))).toEqual([])
})

describe.skipIf(!available('promtool'))('the alert rules', () => {
  test('are accepted by Prometheus', async () => {
    expect(await promtool('check', 'rules', rulesFile)).toBe('')
    expect(readFileSync(rulesFile, 'utf8')).toContain('alert: OutboxEventFailed')
  })

  test.each(alertCases.map((each) => ruleCase(each)))('$name', async (rule) => {
    expect(await tryRules(rule)).toBe('')
  })
})
