import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { logIndex, millis, serverId } from '../base/ids.ts'
import { parseScenarioFile, serializeScenario } from './file.ts'
import { decodeScenarioLink, encodeScenarioLink } from './link.ts'
import type { Scenario } from './scenario.ts'
import { DEFAULT_SCENARIO } from './scenario.ts'
import { encodeScenarioBytes } from './scenario-codec.ts'
import type { Question, ScenarioStep } from './step.ts'
import { validateScenario } from './validate.ts'

const [s1, s4] = [serverId(1), serverId(4)]

const questions: readonly (Question | null)[] = [
  null,
  {
    kind: 'choice',
    text: 'Is it safe?',
    options: [
      { text: 'Yes', reply: 'Three of five have it.' },
      { text: 'No', reply: '' },
    ],
    right: null,
  },
  { kind: 'servers', text: 'Who is first?', right: [s4], reply: '' },
  { kind: 'winners', text: 'Who can win?', reply: 'The newest log.' },
  { kind: 'number', text: 'How many votes?', right: 3, reply: '' },
  {
    kind: 'what if',
    text: 'What if S4 crashes?',
    act: { kind: 'Crash', server: s4 },
    until: millis(900),
    reply: '',
  },
]

const steps: readonly ScenarioStep[] = questions.map((question, i) => ({
  at: millis(100 * i),
  skip: i === 2 ? 1 : null,
  text: 'S1 leads.\nIts log has **two** entries.',
  targets: [
    { kind: 'server', server: s1 },
    { kind: 'entry', server: null, index: logIndex(2) },
    { kind: 'entry', server: s4, index: logIndex(1) },
    { kind: 'link', from: s1, to: s4 },
    { kind: 'message', message: { from: 1, to: 4, n: 2, copy: 0 } },
  ],
  shows: ['logs', 'timeline'],
  question,
  notes: `Ask them. (${i})`,
}))

const scenario: Scenario = { ...DEFAULT_SCENARIO, steps }

test('steps round-trip through files, and through links without their notes', async () => {
  expect(parseScenarioFile(serializeScenario(scenario))).toEqual({ ok: true, scenario })
  const unnoted = { ...scenario, steps: steps.map((step) => ({ ...step, notes: '' })) }
  expect(await decodeScenarioLink(await encodeScenarioLink(scenario, null))).toMatchObject({
    ok: true,
    scenario: unnoted,
  })
  expect(encodeScenarioBytes(scenario, null)).toEqual(encodeScenarioBytes(unnoted, null))
})

test('links and files that predate speaker notes still open', async () => {
  const old =
    '#w1.TgFVO2RjZGaSZ2BgYOF1K0otzlBIziktLkktYmUUYORgYGDg5mI6wcjAG2yooKWVk5qYUqylpcfIyMjIwMjME56Rr5CcmKdQnplnzzCBGZsqBgA'
  const opened = await decodeScenarioLink(old)
  expect(opened.ok && opened.scenario.steps.map(({ text, notes }) => [text, notes])).toEqual([
    ['S1 **leads**.', ''],
    ['S1 **leads**.', ''],
  ])
  const file = serializeScenario(scenario).replaceAll(/, "notes": "[^"]*"/g, '')
  expect(file).not.toContain('notes')
  const read = parseScenarioFile(file)
  expect(read.ok && read.scenario.steps.map(({ notes }) => notes)).toEqual(steps.map(() => ''))
})

test('a scenario without steps has a different link and round-trips through a file', async () => {
  expect(await encodeScenarioLink(DEFAULT_SCENARIO, null)).not.toBe(await encodeScenarioLink(scenario, null))
  expect(parseScenarioFile(serializeScenario(DEFAULT_SCENARIO))).toEqual({
    ok: true,
    scenario: DEFAULT_SCENARIO,
  })
})

test('rejects a step that highlights a nonexistent server', () => {
  const far: ScenarioStep = {
    ...(steps[0] as ScenarioStep),
    targets: [{ kind: 'server', server: serverId(9) }],
  }
  expect(parseScenarioFile(serializeScenario({ ...DEFAULT_SCENARIO, steps: [far] }))).toEqual({
    ok: false,
    sentence: `steps: ${sourceText('noSuchServer', { server: 'S9', servers: 5 })}`,
  })
})

test('a validation error identifies the step', () => {
  const given = { ...DEFAULT_SCENARIO, steps: [...steps, { ...steps[0], text: '\0' }] }
  expect(validateScenario(given)).toEqual({
    ok: false,
    sentence: `Step ${steps.length + 1}: ${sourceText('fieldTooLong', { field: 'text', maxLength: 1200 })}`,
  })
})
