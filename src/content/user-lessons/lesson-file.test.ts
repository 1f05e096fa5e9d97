import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { micros } from '#core/base/ids.ts'
import { splitByTestSize } from '#core/base/testing/test-size.ts'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { MAX_STEP_TEXT_LENGTH, type ScenarioStep } from '#core/scenario/step.ts'
import { INTERVENTION_SCHEMAS } from '#core/simulation/model/intervention-schemas.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import { COURSE_LESSONS } from '../lessons/course/course.ts'
import { BLANK_STEP, type Lesson, listScenes } from '../lessons/lesson.ts'
import { formatLesson } from '../lessons/markdown/format-lesson.ts'
import { interventionSyntax } from '../lessons/markdown/interventions.ts'
import { formatYamlLine, parseYaml } from '../lessons/markdown/yaml.ts'
import { toLesson } from '../lessons/scenario-lesson.ts'
import { SCENARIO_LIBRARY } from '../library/library.ts'
import { parseLessonFile } from './lesson-file.ts'
import { withSharedLessonBudget } from './read-lesson-file.ts'

function parse(text: string): Lesson {
  const parsed = parseLessonFile(text)
  if (!parsed.ok) throw new Error(`${parsed.line}: ${parsed.sentence}\n${text}`)
  return parsed.lesson
}

const EXAMPLE = `---
title: Example
---

\`\`\`scenario
servers: 3
script:
  - 10 ms: time-out S1
  - 0.1 s: put x 1 to S1
\`\`\`

## First {#first}
> at: 90 ms
> highlight: [S1]

One sentence,
wrapped.

<!-- A note. -->

## Second
> at: 200 ms

Some text.

Which one?

- [ ] No
- [x] Yes
  Because.
`

test('reads scenes, wrapped text, notes, and a question in the last paragraph', () => {
  const lesson = parse(EXAMPLE)
  expect(listScenes(lesson)).toMatchObject([
    {
      servers: 3,
      script: [
        { at: 10_000, act: { kind: 'TimeOut', server: 1 } },
        { at: 100_000, act: { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '1' } } },
      ],
    },
  ])
  expect(lesson).toMatchObject({
    title: 'Example',
    steps: [
      {
        id: 'first',
        at: 90_000,
        text: 'One sentence, wrapped.',
        notes: 'A note.',
        targets: [{ kind: 'server', server: 1 }],
      },
      {
        id: 'second',
        text: 'Some text.',
        question: {
          text: 'Which one?',
          options: [
            { text: 'No', reply: '' },
            { text: 'Yes', reply: 'Because.' },
          ],
          right: 1,
        },
      },
    ],
  })
})

test('reads a file from Windows, with a byte order mark, in the same way', () =>
  expect(parse(`\uFEFF${EXAMPLE.replaceAll('\n', '\r\n')}`)).toEqual(parse(EXAMPLE)))

test.for<[from: string, to: string, line: number, id: string]>([
  ['---\ntitle: Example\n---', '\n\n', 1, 'lessonLacksTitle'],
  ['title: Example', 'titel: Example', 2, 'unknownName'],
  ['title: Example', 'id: example', 2, 'missingField'],
  ['servers: 3', 'break: [vote-thrice]', 6, 'unknownName'],
  ['servers: 3', 'settings: {loss: 5}', 6, 'unexpectedValue'],
  ['```scenario', '```senario', 5, 'mislabeledBlock'],
  ['```scenario', '```yaml', 5, 'mislabeledBlock'],
  ['<!-- A note. -->', '```inlcude\nlesson: two-leaders\n```', 19, 'mislabeledBlock'],
  ['servers: 3', 'servers: 3\n---\nseed: 1', 7, 'invalidYaml'],
  ['at: 90 ms', 'focus: text', 14, 'fieldNeedsCluster'],
  ['at: 90 ms', 'experiment: figure-61', 13, 'unknownName'],
  ['time-out S1', 'timeout S1', 8, 'unknownName'],
  ['time-out S1', 'time-out', 8, 'unexpectedValue'],
  ['x 1 to S1', 'x 1 to S4', 9, 'noSuchServer'],
  ['put x 1 to', 'put x to', 9, 'putNeedsValue'],
  ['## First', 'Stray text.\n## First', 12, 'textOutsideStep'],
  ['at: 90 ms', 'at: 90', 13, 'unexpectedValue'],
  ['[S1]', '[S1', 14, 'invalidYaml'],
  ['[S1]', '[S7]', 14, 'noSuchServer'],
  ['wrapped.', 'whatIf: crash S1', 17, 'fieldOutsideQuote'],
  ['wrapped.', '<img src=x onerror=alert(1)>', 17, 'noHtml'],
  ['wrapped.', '![](https://example.com/a.png)', 17, 'unsupportedImage'],
  ['<!-- A note. -->', '<script>alert(1)</script>', 19, 'noHtml'],
  ['<!-- A note. -->', '<!-- --><iframe src="https://example.com"></iframe><!-- -->', 19, 'noHtml'],
  ['<!-- A note. -->', '> A quotation.', 19, 'unsupportedBlock'],
  ['wrapped.', '[a](javascript:alert(1))', 17, 'unsupportedLink'],
  ['servers: 3', 'servers: 3\nservers: 4', 7, 'duplicateField'],
  ['<!-- A note. -->', '### Why?', 12, 'questionLacksAnswer'],
  ['## Second', '## Second {#first}', 21, 'duplicateStepId'],
  ['- [ ] No', '- [x] No', 21, 'severalCorrectOptions'],
  ['Some text.', 'Some text.\n\n### Why?\n\n1. A hint.', 21, 'hintsWithoutGoal'],
  ['Some text.', 'x'.repeat(MAX_STEP_TEXT_LENGTH + 1), 21, 'stepTextTooLong'],
])('reports a mistake with its line: %s → %s', ([from, to, line, id]) =>
  expect(parseLessonFile(EXAMPLE.replace(from, to))).toEqual({
    ok: false,
    line,
    sentence: expect.stringMatching(sourcePattern(id)),
  }),
)

test('restore-link restores both directions, and is written as one move', () => {
  const goal = '> at: 90 ms\n> goal: {leaders: [S1]}\n> solution: [restore-link S1 S2]'
  const lesson = parse(EXAMPLE.replace('> at: 90 ms', goal))
  expect(lesson.steps[0]?.question).toMatchObject({
    solution: [{ act: { kind: 'Mend', from: 1, to: 2 } }, { act: { kind: 'Mend', from: 2, to: 1 } }],
  })
  expect(formatLesson(lesson)).toContain('[restore-link S1 S2]')
})

test('a step can show only text or an experiment, and the run continues after it', () => {
  const middle = `## Text\n> focus: text\n> answer: 3\n\nHow many?\n\n## Chart\n> experiment: figure-16\n\n## Again\n> review: true\n\n## Second`
  const lesson = parse(EXAMPLE.replace('## Second', middle))
  expect(lesson.steps.slice(1, 4)).toMatchObject([
    { scene: null, question: { kind: 'number', right: 3 } },
    { scene: null, experiment: 'figure-16' },
    { at: 90_000, needsReview: true },
  ])
  expect(listScenes(lesson)).toHaveLength(1)
  expect(parse(formatLesson(lesson)).steps).toEqual(lesson.steps)
})

test.for([
  '## Text\n> focus: text',
  '## Recap\n\n- A point.\n\n## Third',
  '```include\nlesson: two-leaders\n```',
])('a scenario that no step shows is reported: %j', (rest) =>
  expect(parseLessonFile(`${EXAMPLE}\n\`\`\`scenario\nseed: 2\n\`\`\`\n\n${rest}`)).toMatchObject({
    line: 32,
  }),
)

test.for([
  ['* One\n  wrapped\n    1. Two\n        - Three\n* Four', '- One wrapped\n  1. Two\n  - Three\n- Four'],
  ['Term | Leader\n---: | ---\n1 | S1', 'Term | Leader\n---: | ---\n1 | S1'],
  ['~~~go\nif a <b {\n\n\t## c\n}\n~~~', '```go\nif a <b {\n\n  ## c\n}\n```'],
  ['```text\nservers: 3\n```', '```text\nservers: 3\n```'],
  ['~~~\n```\n~~~', '````\n```\n````'],
])('a step’s text can be %j', ([written = '', text]) =>
  expect(parse(`---\ntitle: A\n---\n## A\n> focus: text\n\n${written}`).steps[0]?.text).toBe(text),
)

test('a source cannot link to a script', () => {
  const source = '{kind: Analysis, title: a, publisher: b, date: 2020-01, url: "javascript:alert(1)"}'
  expect(parseLessonFile(EXAMPLE.replace('Example', `Example\nsources: [${source}]`))).toMatchObject({
    line: 3,
  })
})

test.for([
  ['aliases', 'title: &a [x, x]\nkeywords: [*a, *a]\n---\n## A'],
  ['deep brackets', `title: ${'['.repeat(20_000)}\n---\n## A`],
  ['deep quotes', `title: A\n---\n## A\n${'>'.repeat(20_000)} a`],
  ['a prototype key', 'title: A\n__proto__: {x: 1}\n---\n## A'],
  ['a huge file', `title: A\n---\n## A\n${'a\n\n'.repeat(MAX_LESSON_FILE_LENGTH / 3)}`],
])('rejects %s', ([, rest]) => expect(parseLessonFile(`---\n${rest}`).ok).toBe(false))

// Unguarded, each of these takes the parsers seconds or minutes, or exhausts memory.
test.for<[string, string, string]>([
  ['unmatched emphasis', '*a '.repeat(9000) + 'b* '.repeat(9000), 'stepTextTooLong'],
  ['unclosed links', '[a](*~~'.repeat(8000), 'stepTextTooLong'],
  ['nested lists', `${'- '.repeat(25_000)}a`, 'stepTextTooLong'],
  ['a wide table', `${'|a'.repeat(7000)}\n${'|-'.repeat(7000)}\n${'a\n'.repeat(15_000)}`, 'stepTextTooLong'],
  ['a quote that lacks every other marker', '> a\na\n'.repeat(33_000), 'unexpectedValue'],
  ['nested fields', `> ${'- '.repeat(25_000)}a`, 'yamlTooDeep'],
])('names the mistake in a step with %s', ([, text, id]) =>
  expect(parseLessonFile(`---\ntitle: A\n---\n## A\n${text}`)).toMatchObject({
    sentence: expect.stringMatching(sourcePattern(id)),
  }),
)

test('code and escapes may contain what looks like HTML', () =>
  expect(parseLessonFile(EXAMPLE.replace('wrapped.', '`<b>`, \\<b> and 1 < 2 > 0.')).ok).toBe(true))

test('the lessons of an assignment share one budget', { tags: 'slow' }, () => {
  const padded = EXAMPLE.padEnd(MAX_LESSON_FILE_LENGTH, '\n')
  const results = withSharedLessonBudget(() => Array.from({ length: 40 }, () => parseLessonFile(padded).ok))
  expect([results[0], results.at(-1), parseLessonFile(padded).ok]).toEqual([true, false, true])
})

test('a damaged lesson is read or rejected with one of its lines, and never throws', {
  tags: 'slow',
}, async () => {
  const files = COURSE_LESSONS.slice(1, 8).map((lesson) => formatLesson(lesson))
  const insertion = fc.constantFrom(
    '',
    '\n',
    '\n\n',
    ': ',
    '[',
    '{',
    '> ',
    '## ',
    '```',
    '- ',
    '"',
    '#',
    '99999',
    '<',
  )
  await fc.assert(
    fc.property(
      fc.constantFrom(...files),
      fc.nat(),
      fc.nat(12),
      insertion,
      (file, position, removed, inserted) => {
        const at = position % file.length
        const text = file.slice(0, at) + inserted + file.slice(at + removed)
        const parsed = parseLessonFile(text)
        if (!parsed.ok) expect(text.split('\n')[parsed.line - 1], text).toBeDefined()
      },
    ),
    { seed: 1, numRuns: 150 },
  )
})

describe('a copy', () => {
  const copySteps = (name: string, steps: readonly ScenarioStep[]) =>
    parse(formatLesson(toLesson({ ...DEFAULT_SCENARIO, name, steps })))

  test.for(splitByTestSize(COURSE_LESSONS, 12))(
    'of the lesson $id plays the same',
    { tags: 'sized' },
    (lesson) => {
      const { title, steps, recap } = lesson
      expect(parse(formatLesson(lesson))).toMatchObject({ title, steps, recap })
    },
  )

  test('of each library scenario plays the same', { tags: 'slow' }, () => {
    for (const { scenario } of SCENARIO_LIBRARY.slice(1)) {
      const { name: _, view: __, steps: ___, ...run } = scenario
      const lesson = toLesson(scenario)
      expect(parse(formatLesson(lesson)).steps).toMatchObject(
        lesson.steps.map((step) => ({ ...step, scene: run })),
      )
    }
  })

  test('keeps text that looks like Markdown structure', () => {
    const texts = [
      '# Not a title\n> not fields\n---',
      'a <b>tag</b>, ![an image](x) and a backslash \\ or \\# two',
      '- [x] not an option',
      '- one\n- two\n\nand 1. three',
      '```yaml\n## code\n> at: 1 ms\n```',
      '1. First',
      'answer: not a field',
      '<!-- not a note -->',
      'goal: not a field',
    ]
    const steps = texts.map(
      (text, i): ScenarioStep => ({
        at: micros(i),
        skip: null,
        text,
        targets: [],
        shows: ['logs'],
        notes: 'Two\n\nparagraphs.',
        question: { kind: 'number', text: '# of <votes>?', right: 3, reply: text },
      }),
    )
    expect(copySteps('A: "title"', steps)).toMatchObject({ title: 'A: "title"', steps })
  })

  test('of any text can be read, and copying it again changes nothing', { tags: 'slow' }, async () => {
    const piece = fc.constantFrom(
      ...['\n', '\n', '\n\n', ' ', '  ', 'a', '- ', '* ', '1. ', '|', '|-|', '---', '```', '~~~', '# ', '> '],
      ...['[x] ', '\\', '<b>', '<!--', 'at: ', 'servers: 3', 'scenario', '=', '[a]: b'],
    )
    const copy = (text: string) =>
      copySteps('A', [{ ...BLANK_STEP, text }])
        .steps.map((step) => step.text)
        .join('<another step>')
    await fc.assert(
      fc.property(fc.string({ unit: piece, maxLength: 12 }), (text) => {
        const copied = copy(text)
        expect(copied).not.toContain('<another step>')
        expect(copy(copied)).toBe(copied)
      }),
      { seed: 1, numRuns: 300 },
    )
  })

  test('keeps an option that was left blank', () => {
    const options = ['Yes', ''].map((text) => ({ text, reply: 'Why' }))
    const question = { kind: 'choice', text: 'Really?', options, right: 1 } as const
    const step = { at: micros(0), skip: null, text: '', targets: [], shows: [], notes: '', question }
    expect(copySteps('Blank', [step]).steps[0]?.question).toMatchObject({
      options: [options[0], { reply: 'Why' }],
      right: 1,
    })
  })
})

test('a partition that names no server can be written and read back', () => {
  const partition = { kind: 'Partition', groups: [[]] } as const
  const text = formatYamlLine(interventionSyntax.write(partition))
  expect(interventionSyntax.read(parseYaml(text, 1))).toEqual(partition)
})

test('every kind of intervention can be written and read back', () => {
  const examples =
    `crash S1; restart S1; restart-without S1 vote; restart-without-tail S1 2; pause S1; resume S1;
    time-out S1; heartbeat S1; retry S1 S2; transfer S1 S2; set-clock S1 500; set-disk S1 none; stall-disk S1 5 ms;
    {change-members: {add: [S4], remove: []}}; add-learner S4; promote-learner S4; {force-configuration: [S1, S2]};
    partition S1 S2 | S3; isolate S1; cut S1 S2; restore S1 S2; heal; cas x 1 2 to S1 once; client-time-out C1 2;
    drop C1>S2#1; delay S1>S2#4.1 0.5 ms; expedite S1>S2#4 1 ms; duplicate S1>S2#4; deliver S1>S2#4;
    {change: {loss: 5%}}; set-link S1 S2 none; {set-sites: {sites: [{name: US East, servers: [S1]}], latencies: [[1 ms]]}};
    {move-server: {server: S1, site: US East}}; set-site-latency A B 5 ms; crash-site US East; restart-site A;
    disconnect-site A; reconnect-site A; place-client C1 S2;
    {set-variable: {server: S1, name: nextIndex, value: 2, peer: S2}};
    {set-log: {server: S1, from: 1, entries: [{term: 1, command: put x 1}]}}; set-timer S1 5 ms;
    set-message-field S1>S2#4 success true; {set-message-entries: {message: S1>S2#4, entries: []}}`.split(
      /;\s+/,
    )
  const read = examples.map((text) => interventionSyntax.read(parseYaml(text, 1)))
  expect(read.map(({ kind }) => kind)).toEqual(Object.keys(INTERVENTION_SCHEMAS))
  expect(read.map((intervention) => formatYamlLine(interventionSyntax.write(intervention)))).toEqual(examples)
})
