import { describe, expect, test } from 'vitest'
import { PROGRESS_EXAMPLES } from '../testing/progress-examples.ts'
import { LOG_RULE_EXAMPLES, SERVER_RULE_EXAMPLES } from '../testing/rule-examples.ts'
import { listTraceFindings, listTraceProblems, reportOnTrace } from '../testing/trace-builders.ts'
import { TRACE_RULES } from './rules/rules.ts'

const EXAMPLES = { ...SERVER_RULE_EXAMPLES, ...LOG_RULE_EXAMPLES }

test('every rule has an example that breaks it', () => {
  const covered = Object.entries({ ...EXAMPLES, ...PROGRESS_EXAMPLES }).filter(([, list]) => list.length > 0)
  expect(covered.map(([rule]) => rule).sort()).toEqual(Object.keys(TRACE_RULES).sort())
})

describe.each(Object.entries(EXAMPLES))('%s', (rule, examples) => {
  for (const [finding, lines] of examples)
    test(`reports line ${finding}`, () => {
      const list = finding.includes(' warning: ') ? listTraceFindings : listTraceProblems
      expect(list(lines)[0]).toBe(finding)
      const { problems, warnings } = reportOnTrace(lines)
      expect((problems[0] ?? warnings[0])?.rule).toBe(rule)
    })
})

describe.each(Object.entries(PROGRESS_EXAMPLES))('%s', (rule, examples) => {
  // These short runs may also hang for a reason that is not under test, such as lost messages.
  const list = (lines: readonly object[]) =>
    listTraceFindings(lines).filter(
      (text) => rule === 'ClusterMakesProgress' || !text.includes('From here on'),
    )
  for (const { finding, lines, innocent } of examples) {
    test(`reports line ${finding}`, () => {
      expect(list(lines)).toEqual([finding])
      expect(reportOnTrace(lines).warnings.at(-1)).toMatchObject({ rule })
    })
    for (const [title, similar] of Object.entries(innocent))
      test(`accepts ${title}`, () => expect(list(similar)).toEqual([]))
  }
})
