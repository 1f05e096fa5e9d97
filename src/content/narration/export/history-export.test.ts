import { expect, onTestFinished, test } from 'vitest'
import { type Micros, millis, serverId, setServerNames, term } from '#core/base/ids.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import { formatHistoryAsJson, formatHistoryAsMermaid, formatHistoryAsText } from './history-export.ts'

const [one, two] = [serverId(1), serverId(2)]
const facts: FactRecord[] = [
  { event: 0, at: millis(150.2), cause: -1, fact: { kind: 'ServerPaused', server: one } },
  { event: 2, at: millis(1200), cause: -1, fact: { kind: 'ServerResumed', server: one, waiting: 0 } },
]
const message = (event: number, more: Partial<MessageRecord>): MessageRecord => ({
  serial: event,
  from: one,
  to: two,
  n: 0,
  copy: 0,
  kind: 'RequestVote',
  tone: 'plain',
  routine: false,
  sentAt: 0 as Micros,
  event,
  endsAt: 0 as Micros,
  lost: false,
  place: 0,
  ...more,
})

test('the text export has one line per fact', () => {
  expect(formatHistoryAsText(DEFAULT_SCENARIO, facts).split('\n')).toEqual([
    expect.stringMatching(/^ {2}150\.2 ms {2}S1 /),
    expect.stringMatching(/^ 1200\.0 ms {2}S1 /),
    '',
  ])
})

test('the JSON export is parseable', () => {
  expect(JSON.parse(formatHistoryAsJson(DEFAULT_SCENARIO, facts))).toMatchObject([
    { ms: 150.2, fact: { kind: 'ServerPaused' } },
    { ms: 1200 },
  ])
})

test('the Mermaid export marks lost messages and omits heartbeats', () => {
  const messages = [
    message(1, {}),
    message(1, { routine: true }),
    message(3, { from: two, to: one, kind: 'RequestVoteReply', tone: 'accepted', lost: true }),
  ]
  expect(formatHistoryAsMermaid(messages, facts).split('\n')).toEqual([
    'sequenceDiagram',
    expect.stringMatching(/^ {2}Note over S1: /),
    '  S1->>S2: RequestVote',
    expect.stringMatching(/^ {2}Note over S1: /),
    '  S2--xS1: RequestVote reply, accepted, lost',
    '',
  ])
})

test('the Mermaid export uses custom server names only as aliases', () => {
  setServerNames(['(a)', 'n#2'])
  onTestFinished(() => setServerNames([]))
  expect(formatHistoryAsMermaid([message(1, {})], facts.slice(0, 1)).split('\n')).toEqual([
    'sequenceDiagram',
    '  participant S1 as (a)',
    '  participant S2 as n#35;2',
    expect.stringMatching(/^ {2}Note over S1: /),
    '  S1->>S2: RequestVote',
    '',
  ])
})

test('every export has the safety violations, after the facts of their event', () => {
  const violation: SafetyViolation = {
    kind: 'ElectionSafety',
    term: term(1),
    servers: [one, two],
    event: 0,
    at: millis(150.2),
  }
  const lines = JSON.parse(formatHistoryAsJson(DEFAULT_SCENARIO, facts, [violation]))
  expect(lines).toMatchObject([{ fact: {} }, { violation }, { fact: {} }])
  expect(formatHistoryAsText(DEFAULT_SCENARIO, facts, [violation])).toContain(lines[1].sentence)
  expect(formatHistoryAsMermaid([], facts, [violation])).toContain('Note over S1: Election Safety')
})

test('the Mermaid export keeps only the end of a long history', () => {
  const lines = formatHistoryAsMermaid(
    Array.from({ length: 400 }, (_, i) => message(i, {})),
    [],
  )
    .trim()
    .split('\n')
  expect(lines).toHaveLength(302)
  expect(lines[1]).toBe('  %% 100 earlier lines omitted')
})
