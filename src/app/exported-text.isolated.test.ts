// Whatever a user writes in a name, a note or a command is found unchanged in each export.

import { csvParseRows } from 'd3'
import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { BLANK_LESSON, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { escapeMarkup, parseMarkup } from '#content/narration/markup.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { millis } from '#core/base/ids.ts'
import { FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { parseScenarioFile, serializeScenario } from '#core/scenario/file.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import { parseClientCommand } from '#core/scenario/parse-command.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { buildPutCommand, clientRequest, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { readPowerPoint } from '#dev/testing/read-powerpoint.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { toScene } from '#features/lesson-editor/state/moments.ts'
import { addSpeakerNotes } from '#features/lesson-editor/state/rest-slides.ts'
import { listSlides, makeRunSlides, suggestParts } from '#features/lesson-editor/state/run-slides.ts'
import { writePowerPoint } from '#features/slide-export/worker/write-powerpoint.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { formatCsv } from '#services/persistence/csv.ts'
import { buildEmbedCode } from '#services/sharing/embed-code.ts'
import { buildWebPage, readWebPageFile } from '#services/sharing/web-page.ts'
import { toSvgImage } from '#ui/sharing/svg-export/svg-image.ts'

stubAnimationFrames()
// jsdom has no canvas, with which an image's colors are normalized.
vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(null)

/** What means something in XML, HTML, Markdown, YAML, CSV, JSON or a replacement pattern. */
const SYNTAX = [
  ...'_*`\\<>&"\'[](){}#|:,;=$%~a1é中😀',
  ']]>',
  '**',
  '_a_',
  '&lt;',
  '$&',
  '-->',
  '[a](#/)',
  'a a',
]
/** At most 16 characters, as a key or a value must be. */
const TEXT = fc
  .string({ unit: fc.constantFrom(...SYNTAX), minLength: 1, maxLength: 8 })
  .map((text) => [...text].slice(0, 16).join('').trim())

const forAnyText = (numRuns: number, check: (text: string) => Promise<void> | void) =>
  fc.assert(
    fc.property(TEXT, async (text) => check(text)),
    { seed: FUZZ_SEED, numRuns, examples: [['log[next[i]]>0'], ['_id_']] },
  )

const createScenario = (text: string): Scenario => ({
  ...FRESH_SCENARIO,
  name: text,
  script: [scriptItemAtMs(300, clientRequest(3, buildPutCommand(text, text)))],
  steps: [{ at: millis(1), skip: null, text, notes: text, targets: [], shows: [], question: null }],
})

const showMarkup = (markup: string): string =>
  parseMarkup(markup)
    .map(({ text }) => text)
    .join('')

test('a scenario’s file and link', () =>
  forAnyText(50, async (text) => {
    const scenario = createScenario(text)
    expect(parseScenarioFile(serializeScenario(scenario))).toMatchObject({ scenario })
    // A link leaves the speaker notes out.
    expect(await decodeScenarioLink(await encodeScenarioLink(scenario, null))).toMatchObject({
      scenario: { ...scenario, steps: [{ text }] },
    })
  }))

test('an SVG image, from which PNG and video are drawn', () =>
  forAnyText(100, (text) => {
    const { svg } = toSvgImage([], { width: 1, height: 1, title: text })
    const image = new DOMParser().parseFromString(svg, 'image/svg+xml')
    expect(image.querySelector('svg > title')?.textContent).toBe(text)
  }))

test('a web page, and the code of an embed', () =>
  forAnyText(50, async (text) => {
    const saved = { title: text, fragment: '#w1.AAAA', lessons: [text] }
    const html = buildWebPage('<title></title><noscript></noscript>', saved) + buildEmbedCode('a', text)
    expect(await readWebPageFile(new Blob([html]))).toEqual(saved)
    const page = new DOMParser().parseFromString(html, 'text/html')
    expect([page.title, page.querySelector('iframe')?.title]).toEqual([text, text])
  }))

test('a CSV file, but for the apostrophe that disarms a formula', () =>
  forAnyText(100, (text) => {
    const [[, cell = ''] = []] = csvParseRows(formatCsv([['name', text]]))
    expect(cell.replaceAll("'", '')).toBe(text.replaceAll("'", ''))
    expect(cell === text || /[=-]/.test(text)).toBe(true)
  }))

test('a PowerPoint file', () =>
  forAnyText(8, async (text) => {
    const box = { x: 0, y: 0, width: 960, height: 48 }
    const shapes = [{ kind: 'title', box, paragraphs: [{ runs: [{ text, fontSize: 32 }] }] }] as const
    const file = await writePowerPoint([{ shapes, section: text, notes: text }], {
      title: text,
      language: 'en',
    })
    expect(readPowerPoint(file)).toMatchObject({ slides: [{ title: text, notes: [text] }], problems: [] })
  }))

test('markup, plain or bold', () =>
  forAnyText(1000, (text) => {
    expect(showMarkup(`${escapeMarkup(text)} or ${escapeMarkup(text)}`)).toBe(`${text} or ${text}`)
    expect(parseMarkup(`**${escapeMarkup(`${text}.`)}**`)).toEqual([{ kind: 'bold', text: `${text}.` }])
  }))

test('the slides of a run, saved as a lesson', () =>
  forAnyText(12, async (text) => {
    const { run } = await Stepper.open(toScene(createScenario(text)))
    const slides = await makeRunSlides(run, { watchedTo: millis(0) }).finally(() => run.close())
    const parts = suggestParts(slides)
    const steps = addSpeakerNotes(listSlides(slides, parts, parts)).map((step, i) => ({
      ...step,
      id: `s${i}`,
    }))
    expectCommand(steps, text)
    // A lesson's script can hold only the commands that can be typed.
    if (!parseClientCommand(`put ${text} ${text}`).ok) return
    const parsed = parseLessonFile(formatLesson({ ...BLANK_LESSON, title: text, steps }))
    expect(parsed).toMatchObject({ lesson: { title: text } })
    expectCommand(parsed.ok ? parsed.lesson.steps : [], text)
  }))

test.for(['S1 --> S2', 'a --\\> b', '--->>'])('the speaker notes %j, saved in a lesson', (notes) => {
  const parsed = parseLessonFile('---\ntitle: a\n---\n\n## A\n\nText.\n')
  if (!parsed.ok) return expect.unreachable()
  const steps = parsed.lesson.steps.map((step) => ({ ...step, notes }))
  expect(parseLessonFile(formatLesson({ ...parsed.lesson, steps }))).toMatchObject({
    lesson: { steps: [{ notes }] },
  })
})

/** Expects that steps mention the write of `text`, and always show it whole. */
function expectCommand(steps: readonly LessonStep[], text: string): void {
  const shown = steps.flatMap((step) => [step.title, step.text, step.notes].map(showMarkup))
  const mentions = shown.filter((words) => words.includes('←'))
  expect(mentions.length).toBeGreaterThan(0)
  for (const words of mentions) expect(words).toContain(`${text}←${text}`)
}
