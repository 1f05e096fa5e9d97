// @module-tag long/traces

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import { crashFuzzPlans, safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { checkTrace } from './checks/checker.ts'
import type { TraceRuleId } from './checks/finding.ts'
import { findTraceProblems, InMemoryTraceWriter, parseTraceLines } from './testing/helpers.ts'
import {
  dropRandomLines,
  dropRestartLines,
  groupLinesByServer,
  sortBySkewedClocks,
  toCourseLabFormat,
} from './testing/transforms.ts'
import type { TraceOutputLine } from './writing/trace-writer.ts'

const RUNS = byTestSize({ full: 20, long: 2000 })
/** Each of these runs is checked in eight trace variants. */
const REWRITTEN = byTestSize({ full: 8, long: 1000 })

function traceOf(plan: FuzzPlan, whole: boolean): readonly TraceOutputLine[] {
  const writers: InMemoryTraceWriter[] = []
  const trace = (world: ConstructorParameters<typeof InMemoryTraceWriter>[0]) => {
    const writer = new InMemoryTraceWriter(world, whole)
    writers.push(writer)
    return writer
  }
  runFuzzPlan(plan, { trace })
  writers[0]?.end()
  return writers[0]?.lines ?? []
}

const options = { numRuns: RUNS, endOnFailure: true, seed: FUZZ_SEED }

const showsReply = ({ reply, type }: TraceOutputLine) => reply !== undefined || `${type}`.endsWith('Reply')

/** Throws with the first problem and the lines leading up to it. */
function expectNone(lines: readonly TraceOutputLine[], form = 'as it is'): void {
  const problems = findTraceProblems(lines, { linesLost: form.endsWith('missing') })
  // Only replies show when a server saves its state. Without any, a term or vote that an unlogged restart loses
  // looks exactly like a bug, such as the one in cases/vote-changes-without-replies.ndjson.
  const isUndecidable = form === 'without restarts' && !lines.some(showsReply)
  const [first] = problems
  if (first !== undefined && isUndecidable) return expectNotChecked(lines, first.rule)
  if (first === undefined) return
  throw new Error(
    [form, first, ...lines.slice(Math.max(0, first.line - 12), first.line)]
      .map((shown) => JSON.stringify(shown))
      .join('\n'),
  )
}

/** Asserts that once the checker is told that lines are missing, it lists `rule` as not checked instead. */
function expectNotChecked(lines: readonly TraceOutputLine[], rule: TraceRuleId): void {
  const { findings, unchecked } = checkTrace(parseTraceLines(lines, { linesLost: true }))
  expect(findings.filter(({ severity }) => severity !== 'warning')).toEqual([])
  expect(unchecked.flatMap(({ rules }) => rules)).toContain(rule)
}

/** Reformatted or incomplete variants of a trace. They require the full server state on every line. */
const FORMS: Readonly<Record<string, (lines: Whole, seed: number) => Whole>> = {
  'with 2% of its lines missing': (lines, seed) => dropRandomLines(lines, 2, seed),
  'with 20% of its lines missing': (lines, seed) => dropRandomLines(lines, 20, seed),
  // Not combined with dropped lines, which would make restarts indistinguishable from bugs.
  'without restarts': dropRestartLines,
  'of a lab': toCourseLabFormat,
  'server by server': groupLinesByServer,
  'of a lab, server by server': (lines) => groupLinesByServer(toCourseLabFormat(lines)),
  'by clocks that differ': sortBySkewedClocks,
  'of a lab, by clocks that differ': (lines) => sortBySkewedClocks(toCourseLabFormat(lines)),
}
type Whole = readonly TraceOutputLine[]

const PLANS = { 'under random faults': safeFuzzPlans, 'under repeated crashes': crashFuzzPlans }

describe.each(Object.entries(PLANS))('no false positives for a correct cluster %s', (_, plans) => {
  test('in the original trace', { tags: 'slow' }, async () => {
    let events = 0
    const check = (plan: FuzzPlan) => {
      const lines = traceOf(plan, false)
      events += lines.length
      expectNone(lines)
    }
    await fc.assert(fc.property(plans, check), options)
    expect(events / RUNS).toBeGreaterThan(50)
  })

  test('in reformatted and incomplete traces', { tags: 'slow' }, async () => {
    let forms = 0
    const check = (plan: FuzzPlan) => {
      const lines = traceOf(plan, true)
      for (const [name, form] of Object.entries(FORMS)) {
        expectNone(form(lines, plan.seed), name)
        forms++
      }
    }
    await fc.assert(fc.property(plans, check), { ...options, numRuns: REWRITTEN })
    expect(forms).toBe(8 * REWRITTEN)
  })
})

/** Correct runs that are easy to blame, with their fast-check seeds and paths. */
const EASILY_BLAMED = [
  ['a server that is removed and comes back', 'as it is', -1391894985, '619'],
  ['a server that comes back to a cluster that restarts', 'without restarts', -482669662, '2017'],
  [
    'a slow server that answers more than the trace asks it',
    'with 2% of its lines missing',
    1492374795,
    '3423',
  ],
  ['answers that wait for a slow disk', 'as it is', 726089535, '2036'],
  ['a change of members that brings one back and removes another', 'as it is', -124883137, '2114'],
  ['messages that wait for a slow disk while their receivers are removed', 'as it is', 994313585, '4057'],
  ['a paused server that refuses stale requests and accepts the next ones', 'as it is', 1224, '1934'],
  ['a single voter whose election is not logged', 'of a lab', 633652213, '695'],
  ['an unsent vote that a crash in a later term undoes', 'as it is', -105271502, '1414', crashFuzzPlans],
  ['an unsent vote in a term that is entered twice', 'server by server', 980153742, '618', crashFuzzPlans],
  ['a request that is granted only when it is repeated', 'of a lab', 1824144661, '186', crashFuzzPlans],
  ['an unsaved snapshot that an unlogged restart loses', 'without restarts', 1008, '21', crashFuzzPlans],
  ['committed entries that a follower loses unsaved', 'without restarts', 1013, '9', crashFuzzPlans],
  ['a late vote that follows a request from a later term', 'without restarts', 1023, '8', crashFuzzPlans],
  ['a lost snapshot that only one line shows', 'without restarts', 1040, '35', crashFuzzPlans],
  ['entries that are lost before any follower replies', 'without restarts', 1048, '1', crashFuzzPlans],
  ['a single voter that loses entries and elects itself again', 'without restarts', 2036, '18'],
  ['a candidate that loses terms before it asks for votes', 'without restarts', 2209, '38'],
  ['an unsent vote that is lost in a run without replies', 'without restarts', 2218, '0', crashFuzzPlans],
  ['a term that is lost in a run without messages', 'without restarts', 1, '10', crashFuzzPlans],
  ['terms that are lost in a longer run without messages', 'without restarts', 1, '682', crashFuzzPlans],
] as const

test.each(splitByTestSize(EASILY_BLAMED, 7))(
  'no false positive for %s',
  { tags: 'sized' },
  async (...[, name, seed, path, plans = safeFuzzPlans]) => {
    const isWhole = name !== 'as it is'
    const check = (plan: FuzzPlan) => {
      const lines = traceOf(plan, isWhole)
      expectNone(isWhole ? (FORMS[name]?.(lines, plan.seed) ?? []) : lines, name)
    }
    await fc.assert(fc.property(plans, check), { seed, path, numRuns: 1, endOnFailure: true })
  },
)
