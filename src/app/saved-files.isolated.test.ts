// A file as people really save it gives the same result as a clean one, or a message that names the cause.

import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { readFileText } from '#core/base/file-text.ts'
import { FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { parseScenarioFile, serializeScenario } from '#core/scenario/file.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { encodeAssignmentLink, resolveAssignment } from '#features/homework/data/assignment.ts'
import { readResultFile } from '#features/homework/data/grading.ts'
import { serializeResultFile } from '#features/homework/data/result-file.ts'
import { buildPerfectSubmission } from '#features/homework/data/testing/submissions.ts'
import { rememberLink } from '#features/homework/state/remember-link.ts'
import { keepFiles, listKeptFiles } from '#features/homework/state/result-files.ts'
import { readBackup, serializeBackup } from '#services/backup/backup-file.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { getLinkIntroductionStore } from '#services/sharing/link-state.ts'
import { getIntroductionDraft } from '#services/sharing/share.ts'
import { buildWebPage, readWebPageFile } from '#services/sharing/web-page.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { ProgramSession } from '#tools/build-raft/state/program-session.ts'
import { openProgramFile } from '#tools/build-raft/state/replace-code.ts'
import { parseExperimentFile } from '#tools/experiments/model/experiment-file.ts'
import { readTraceFiles } from '#tools/trace/model/parsing/read-files.ts'
import { openUserFile } from './open-file.ts'

afterEach(() => {
  localStorage.clear()
  keepFiles([])
})

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')
const ENCODINGS = {
  'UTF-8': (text: string) => Buffer.from(text),
  'UTF-8 with BOM': (text: string) => Buffer.from(`\ufeff${text}`),
  'UTF-16LE': utf16,
  'UTF-16BE': (text: string) => utf16(text).swap16(),
  'Latin-1': (text: string) => Buffer.from(text, 'latin1'),
}
const toFile = (bytes: Uint8Array | string, name = 'file') =>
  new File([typeof bytes === 'string' ? bytes : Uint8Array.from(bytes)], name)

const HABITS = fc.record({
  encoding: fc.constantFrom(...(Object.keys(ENCODINGS) as (keyof typeof ENCODINGS)[])),
  lineEnd: fc.constantFrom('\n', '\r\n'),
  blankLines: fc.constantFrom('', '\n', '\n\n\n'),
  spaces: fc.constantFrom('', ' ', '\t '),
  slip: fc.constantFrom('none', 'none', 'none', 'title', 'full-width', 'non-breaking space'),
})
type Habits = typeof HABITS extends fc.Arbitrary<infer Value> ? Value : never

/** Saves a text. A slip is on the first line, or at the first colon after a quote. */
function save(clean: string, { encoding, lineEnd, blankLines, spaces, slip }: Habits): File {
  let text = clean
  if (slip === 'title') text = `Week 3\n${text}`
  if (slip === 'full-width') text = text.replace('":', '"：')
  if (slip === 'non-breaking space') text = text.replace('":', '":\u00a0')
  return toFile(ENCODINGS[encoding]((blankLines + text + blankLines).replaceAll('\n', spaces + lineEnd)))
}

/** What each slip's message must quote. */
const SLIP_CAUSES = { title: 'Week 3', 'full-width': 'U+FF1A', 'non-breaking space': 'U+00A0' }

/** Returns a reader that decodes a file and parses its text. It resolves to the result, or to an error message. */
const readWith = (parse: (text: string) => object | string) => async (file: File) => {
  const read = await readFileText(file)
  try {
    return read.ok ? parse(read.text) : read.sentence
  } catch (error) {
    return (error as Error).message
  }
}

const DEFINITION = { title: 'Quiz', lessons: [], practice: [], challenges: ['elect-s4'] }
const ASSIGNMENT = resolveAssignment(DEFINITION)
const RESULT = serializeResultFile(ASSIGNMENT, buildPerfectSubmission(ASSIGNMENT, 'José'), 1)
const SCENARIO = serializeScenario({ ...FRESH_SCENARIO, name: 'Café' })
const EXPERIMENT = { metric: 'elections', scenario: JSON.parse(SCENARIO), vary: [{ label: 'Café' }] }

async function readProgram(file: File) {
  const session = new ProgramSession({ id: 'test', initialSource: '', stage: 1 })
  vi.spyOn(session, 'runCode').mockReturnValue()
  await openProgramFile(session, file)
  const { source } = session.state.getState()
  localStorage.clear()
  // The editor shows a program's blanks as they were saved.
  return source === '' ? `${uiStore.getState().toast?.text}` : source.trim().split(/[ \t]*\n/)
}

interface Kind {
  /** Has an “é”, which Latin-1 writes as a byte that is invalid in UTF-8. */
  readonly clean: string
  readonly read: (file: File) => Promise<object | string>
  /** The habits that are not varied, since they would change the content or are tested with its parser. */
  readonly fixed?: Partial<Habits>
}

const KINDS: Record<string, Kind> = {
  scenario: {
    clean: SCENARIO,
    read: readWith((text) => {
      const parsed = parseScenarioFile(text)
      return parsed.ok ? parsed.scenario : parsed.sentence
    }),
  },
  experiment: { clean: JSON.stringify(EXPERIMENT, null, 2), read: readWith(parseExperimentFile) },
  result: {
    clean: RESULT,
    read: async (file) => {
      const graded = await readResultFile(ASSIGNMENT, file)
      return 'problem' in graded ? `${graded.finding}` : graded
    },
  },
  backup: {
    clean: serializeBackup({ lessons: [], scenarios: [], images: {}, entries: { name: 'Café' } }),
    read: readBackup,
  },
  program: { clean: '// Café\nclass Raft extends Server {\n}\n', read: readProgram, fixed: { slip: 'none' } },
  'web page': {
    clean: buildWebPage('<noscript>\n</noscript>\n', { title: 'Café', fragment: '#w1.AAAA', lessons: [] }),
    read: readWebPageFile,
    fixed: { slip: 'none' },
  },
  lesson: {
    clean: '---\ntitle: Café\n---\n## Terms\n\nOne leader.\n',
    read: readWith((text) => {
      const parsed = parseLessonFile(text)
      return parsed.ok ? [parsed.lesson.title, parsed.lesson.steps] : 'refused'
    }),
    fixed: { slip: 'none', blankLines: '' },
  },
}

test.for(Object.entries(KINDS))('%s: gives the clean result, or the cause', async ([, kind]) => {
  const expected = await kind.read(toFile(kind.clean))
  expect(expected).toBeTypeOf('object')
  const property = fc.property(HABITS, async (drawn) => {
    const habits = { ...drawn, ...kind.fixed }
    const result = await kind.read(save(kind.clean, habits))
    if (habits.encoding === 'Latin-1') expect(result).toMatch(/line \d+ reads “.*\ufffd.*Save it as UTF-8/)
    else if (habits.slip === 'none') expect(result).toEqual(expected)
    else {
      expect(result).toContain(SLIP_CAUSES[habits.slip])
      expect(result).toMatch(/Line \d+ /)
    }
  })
  await fc.assert(property, { seed: FUZZ_SEED, numRuns: 60 })
})

const EVENTS = [1, 2, 3].map((term) => ({ t: term, node: 1, event: 'state', term, note: 'é "}], \\' }))
const LINES = EVENTS.map((event) => JSON.stringify(event))
const ETCD_LINES = [1, 2, 3].map((term) =>
  JSON.stringify({ level: 'info', ts: term, msg: `1 became follower at term ${term}` }),
)
const ETCD_TEXT = readFileSync('src/tools/trace/model/testing/etcd-refusals.log', 'utf8').trim().split('\n')
const asText = (lines: readonly string[], prefix = '') => lines.map((line) => `${prefix}${line}\n`).join('')
const JOURNALD = 'Jan 01 10:00:01 host etcd[7]: '

async function readTrace(file: File, chunkBytes = file.size) {
  const bytes = new Uint8Array(await file.arrayBuffer())
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, i) =>
    bytes.subarray(i * chunkBytes, (i + 1) * chunkBytes),
  )
  return (await readTraceFiles([{ name: 'a', open: () => chunks }])).trace
}

const withoutLines = ({ events }: Awaited<ReturnType<typeof readTrace>>) =>
  events.map((event) => ({ ...event, line: 0 }))

test.for([
  ['lines', LINES, asText(LINES)],
  ['an array on one line', LINES, JSON.stringify(EVENTS)],
  ['an indented array', LINES, JSON.stringify(EVENTS, null, 2)],
  ['lines in color', LINES, asText(LINES.map((line) => `\x1b[32m${line}\x1b[0m`))],
  ['lines of go test', LINES, asText(LINES, '    raft_test.go:12: ')],
  ['etcd’s JSON from journald', ETCD_LINES, asText(ETCD_LINES, JOURNALD)],
  ['etcd’s text in color', ETCD_TEXT, asText(ETCD_TEXT.map((line) => `\x1b[32m${line}\x1b[0m`))],
  ['etcd’s text from journald', ETCD_TEXT, asText(ETCD_TEXT, JOURNALD)],
] as const)('a trace as %s gives the clean events, or the line', async ([, lines, text]) => {
  const expected = withoutLines(await readTrace(toFile(asText(lines))))
  expect(expected.length).toBeGreaterThan(1)
  const property = fc.property(HABITS, fc.integer({ min: 3, max: 99 }), async (habits, chunkBytes) => {
    const trace = await readTrace(save(text, habits), chunkBytes)
    // An array's spaces are rewritten, but in Latin-1 a non-breaking one is an invalid byte.
    const isSpaceRead = text.startsWith('[') && habits.encoding !== 'Latin-1'
    const isReadable =
      ['none', 'title'].includes(habits.slip) || (habits.slip === 'non-breaking space' && isSpaceRead)
    // An etcd log has other output too, so a line that is not understood is not reported.
    if (isReadable || lines === ETCD_TEXT) expect(withoutLines(trace)).toEqual(expected)
    else if (lines === LINES) expect(trace.unreadable[0]?.line).toBeGreaterThan(habits.blankLines.length)
    else expect(trace.events.length).toBeGreaterThanOrEqual(expected.length - 1)
    if (habits.slip === 'none') expect(trace.unreadable).toEqual([])
  })
  await fc.assert(property, { seed: FUZZ_SEED, numRuns: 40 })
})

test.for([
  [JSON.stringify(EVENTS), [1, 2, 3], []],
  [`\n[\n${LINES.join(',\n')}\n]`, [3, 4, 5], []],
  [JSON.stringify(EVENTS, null, 2), [2, 9, 16], []],
  [`=== RUN\n${JSON.stringify(EVENTS, null, '\u00a0')}`, [3, 10, 17], [1]],
  [`[\n${LINES[0]},\n{"t":2,\n${LINES[2]}\n]`, [2], [3]],
] as const)('the events of an array have their lines: %j', async ([text, lines, unreadable]) => {
  const trace = await readTrace(toFile(text))
  expect(trace.events.map(({ line }) => line)).toEqual(lines)
  expect(trace.unreadable.map(({ line }) => line)).toEqual(unreadable)
})

test.for([
  ['server names in GBK', Buffer.from(`${LINES[0]}`.replace(/"node":[^,]+/, '"node":"\xbc\xd7"'), 'latin1')],
  ['UTF-16 without a byte order mark', Buffer.from(`${LINES[0]}`, 'utf16le')],
] as const)('a trace with %s names its encoding as the cause', async ([, bytes]) => {
  const { events, unreadable } = await readTrace(toFile(bytes))
  expect([events, unreadable]).toEqual([[], [{ line: 1, why: expect.stringContaining('not UTF-8') }]])
})

test('a trace in a ZIP file is not told to change its encoding', async () => {
  const { unreadable } = await readTrace(toFile(Buffer.from('PK\x03\x04\x14\0\xff', 'latin1')))
  expect(unreadable).toEqual([{ line: 1, why: expect.stringContaining('ZIP archive') }])
})

test('etcd’s text may have the non-breaking spaces of a web page', async () => {
  const text = asText(ETCD_TEXT)
  expect(await readTrace(toFile(text.replaceAll(' ', '\u00a0')))).toEqual(await readTrace(toFile(text)))
})

const open = (file: File) => openUserFile(new Run(FRESH_SCENARIO), file)

test.for([
  ['a.md', '---\ntitle: Café\n---\n'],
  ['a.json', SCENARIO],
] as const)('Open file… refuses %s in another encoding', async ([name, text]) => {
  expect(await open(toFile(ENCODINGS['Latin-1'](text), name))).toBe(false)
  expect(uiStore.getState().toast?.text).toMatch(/Caf\ufffd.*Save it as UTF-8/)
})

test.for([
  ['a.zip', `PK\x03\x04${'x'.repeat(5e6)}`, /is a ZIP archive/],
  ['a.md', `---\ntitle: A\n---\n${'x'.repeat(5e6)}`, /The limit is 200,000 characters, and 50 images/],
] as const)('Open file… names why it refuses a large %s', async ([name, text, reason]) => {
  expect(await open(toFile(Buffer.from(text), name))).toBe(false)
  expect(uiStore.getState().toast?.text).toMatch(reason)
})

test('Open file… takes a result to the grading of its assignment, or to where that is chosen', async () => {
  const file = toFile(utf16(RESULT))
  await open(file)
  expect([currentRoute(), listKeptFiles()]).toEqual([{ kind: 'grading', source: null }, [file]])
  const link = `${await encodeAssignmentLink(DEFINITION)}`
  rememberLink(link, ASSIGNMENT)
  await open(file)
  expect(currentRoute()).toEqual({ kind: 'grading', source: link })
})

test('Open file… takes a test’s output to the trace checker', async () => {
  const check = vi
    .spyOn(await import('#tools/trace/state/trace-check.ts'), 'checkTraceFiles')
    .mockReturnValue()
  const file = toFile(utf16(`=== RUN TestElection\n${asText(LINES)}`), 'out.txt')
  await open(file)
  expect(check).toHaveBeenCalledWith(file)
})

test('a scenario’s file keeps its title and note, and passes them on', async () => {
  const run = new Run(FRESH_SCENARIO)
  const introduction = { title: 'Is <b>x</b> safe?', note: '注意 "x←1"' }
  await openUserFile(run, toFile(serializeScenario(FRESH_SCENARIO, introduction), 'run.json'))
  expect(getLinkIntroductionStore(run).getState().introduction).toMatchObject(introduction)
  expect(getIntroductionDraft(run)).toMatchObject(introduction)
  expect(serializeScenario(FRESH_SCENARIO, { title: '', note: '' })).toBe(serializeScenario(FRESH_SCENARIO))
  expect(parseScenarioFile('{ "whitewater": 1, "seed": 1, "note": 7 }')).toMatchObject({
    ok: false,
    sentence: expect.stringContaining('"note" must be texts'),
  })
})
