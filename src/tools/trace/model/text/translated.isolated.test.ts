// @module-tag slow
import { expect, test } from 'vitest'
import { importInChinese } from '#content/locales/testing/chinese.ts'
import { PROGRESS_EXAMPLES } from '../testing/progress-examples.ts'
import { LOG_RULE_EXAMPLES, SERVER_RULE_EXAMPLES } from '../testing/rule-examples.ts'
import { reportOnTrace } from '../testing/trace-builders.ts'

const TRACES = [
  ...Object.values({ ...SERVER_RULE_EXAMPLES, ...LOG_RULE_EXAMPLES })
    .flat()
    .map(([, lines]) => lines),
  ...Object.values(PROGRESS_EXAMPLES)
    .flat()
    .map(({ lines }) => lines),
]
const PROSE_KEYS = ['reason', 'sentence', 'detail', 'hint']

test('in Chinese, a report’s prose is translated and everything else is the same', async () => {
  const chinese = await importInChinese(() => import('../testing/trace-builders.ts'))
  const withoutProse = (report: object) =>
    JSON.stringify(report, (key, value) => (PROSE_KEYS.includes(key) ? '' : value))
  for (const lines of TRACES) {
    const report = chinese.reportOnTrace(lines)
    expect(withoutProse(report)).toBe(withoutProse(reportOnTrace(lines)))
    for (const { sentence, detail, hint } of [...report.problems, ...report.warnings])
      for (const text of [sentence, detail, hint]) expect(text).toMatch(/^[^{}]+。$/)
  }
})
