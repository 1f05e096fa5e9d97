import { assert, describe, expect, test } from 'vitest'
import { findIncludable } from '#content/built-in/find-includable.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { type Lesson, type LessonStep, listScenes } from '#content/lessons/lesson.ts'
import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { serverId } from '#core/base/ids.ts'
import { parseScenarioFile } from '#core/scenario/file.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { MAX_STEP_NOTES_LENGTH, pickScenarioStep, type ScenarioStep } from '#core/scenario/step.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import {
  type ConvertedLesson,
  convertLecture,
  convertLectureFile,
  convertLectureLink,
  convertTour,
} from './convert-lecture.ts'
import type { LecturePart } from './lecture-format.ts'
import { LECTURE, SAVED_WORK } from './testing/saved-work.ts'

function read(converted: ConvertedLesson | string): Lesson {
  assert(typeof converted !== 'string', `${converted}`)
  const parsed = parseLessonFile(converted.text)
  if (!parsed.ok) assert.fail(`${parsed.line}: ${parsed.sentence}\n${converted.text}`)
  return parsed.lesson
}

const convertParts = (...parts: LecturePart[]) => convertLecture({ name: 'Week 5', about: '', parts })
const pickRun = ({ seed, servers, settings, initial, script }: Scenario) => ({
  seed,
  servers,
  settings,
  initial,
  script,
})
const withoutNotes = (step: ScenarioStep) => ({ ...pickScenarioStep(step), notes: '' })

const savedTour = parseScenarioFile(SAVED_WORK.scenarioFile)
assert(savedTour.ok)
const TOUR = savedTour.scenario
/** The steps as they are in the file, read by no code of ours. */
const STOPS: [ScenarioStep, ScenarioStep, ScenarioStep] = JSON.parse(SAVED_WORK.scenarioFile).stops
const MARKDOWN: string = JSON.parse(LECTURE.file).parts[1].text

describe('what version 0.1 saved', () => {
  test('a scenario file and a link keep their steps', async () => {
    expect(TOUR.steps).toEqual(STOPS)
    const linked = await decodeScenarioLink(SAVED_WORK.scenarioLink)
    expect(linked.ok && linked.scenario.steps).toEqual(STOPS.map(withoutNotes))
  })

  test('a tour becomes a lesson with the same run, steps, questions and notes', () => {
    const lesson = read(convertTour(TOUR))
    expect(lesson.title).toBe('Crash, week 5')
    expect(lesson.steps.map(pickScenarioStep)).toEqual(STOPS)
    expect(listScenes(lesson).map(pickRun)).toEqual([pickRun(TOUR)])
  })

  test('a lecture keeps its step numbers, and has the notes of each part on its first step', () => {
    const lesson = read(convertLectureFile(LECTURE.file))
    const { steps } = lesson
    expect(lesson).toMatchObject({
      title: 'Raft: week 5',
      description: 'How servers agree.\nRead §5 first.',
      recap: ['Two of three are a majority.'],
    })
    expect(steps.slice(0, 3).map(withoutNotes)).toEqual(STOPS.map(withoutNotes))
    const own = read({ text: MARKDOWN, notice: '' }).steps
    const pickContent = (step: LessonStep) => ({ ...step, section: '', notes: '' })
    expect(steps.slice(3, 6).map(pickContent)).toEqual(own.map(pickContent))
    expect(steps[6]).toMatchObject({ experiment: 'pre-vote', text: expect.stringContaining('PreVote') })
    const included = [
      findIncludable({ kind: 'scenario', id: 'leader-crash' }),
      findIncludable({ kind: 'lesson', id: 'is-a-majority-enough' }),
    ].map((builtIn) => builtIn?.steps ?? [])
    expect(steps.slice(7).map(({ origin }) => origin?.step)).toEqual(included.flat())
    // The headings that the earlier build showed at `#/talk/ID/1` to `#/talk/ID/8`.
    expect(steps.slice(0, 8).map(({ section }) => section)).toEqual([
      ...Array(3).fill('Crash, week 5'),
      ...Array(3).fill('Week 1'),
      'What does PreVote do on a flaky link?',
      'The leader crashes',
    ])
    expect(steps.slice(0, 7).map(({ notes }) => notes)).toEqual([
      'Notes for part 1.\n\nAsk who was here.\nThen wait.',
      '',
      'A step without text.',
      'Notes for part 2.\n\nSpeaker notes go in a comment.',
      '',
      '',
      'Notes for part 3.',
    ])
    expect(steps[7]?.notes).toContain('Notes for part 4.')
    expect(steps[7 + (included[0]?.length ?? 0)]?.notes).toContain('Notes for part 5.')
  })

  test('a lecture’s link has the steps of its file, without the notes', async () => {
    const converted = await convertLectureLink(SAVED_WORK.lectureLink.replace('#/talk/', ''))
    expect(JSON.stringify(converted)).not.toContain('Notes for part')
    expect(read(converted).steps.map(withoutNotes)).toEqual(
      read(convertLectureFile(LECTURE.file)).steps.map(withoutNotes),
    )
  })
})

test.for(SCENARIO_LIBRARY.filter(({ scenario }) => scenario.steps.length > 0))(
  'a tour that was edited from $id keeps its run and steps',
  ({ scenario }) => {
    const lesson = read(convertTour(scenario))
    const withoutPictures = (step: ScenarioStep) => ({ ...pickScenarioStep(step), shows: [] })
    expect(lesson.steps.map(withoutPictures)).toEqual(scenario.steps.map(withoutPictures))
    expect(listScenes(lesson).map(pickRun)).toEqual([pickRun(scenario)])
  },
)

const [text, reply] = ['Which?', 'Because.']

test.for<Partial<ScenarioStep>>([
  { text: '', question: null },
  { text: '- [ ] one\n- [x] two', question: null },
  { text: '```\n## x\n```', question: null },
  { text: '<b>Look</b> at ![this](x) <!-- and this', question: null },
  { text: 'at: 5 ms\n\n---\n\n## Next {#recap}' },
  { question: { kind: 'servers', text, right: [], reply } },
  { question: { kind: 'servers', text: '', right: [serverId(1)], reply: '- one\n- two' } },
  { question: { kind: 'number', text, right: 0, reply } },
  {
    question: {
      kind: 'choice',
      text,
      options: [
        { text: 'Yes', reply },
        { text: '1. No', reply: '' },
      ],
      right: null,
    },
  },
  { targets: [{ kind: 'link', from: serverId(1), to: serverId(3) }], shows: ['logs', 'timeline'] },
])('a step that the tour editor allowed is kept: %j', (changes) => {
  const step = { ...STOPS[0], ...changes }
  const scenario = { ...TOUR, steps: [STOPS[1], step] }
  expect(validateScenario(scenario).ok).toBe(true)
  expect(read(convertTour(scenario)).steps.map(pickScenarioStep)).toEqual(scenario.steps)
})

test('a tour that chose no pictures shows those that it showed before', () => {
  const scenario = {
    ...TOUR,
    settings: { ...TOUR.settings, noOp: true },
    steps: [{ ...STOPS[0], shows: [] }],
  }
  expect(read(convertTour(scenario)).steps[0]?.shows).toEqual(['ring', 'logs'])
})

test('every kind of part can be repeated', () => {
  const parts: LecturePart[] = [
    { kind: 'own', scenario: TOUR, notes: '' },
    { kind: 'markdown', text: MARKDOWN, notes: '' },
    { kind: 'experiment', source: 'e1.AbC', title: 'Ours', notes: '' },
    { kind: 'library', id: 'leader-crash', notes: '' },
  ]
  const once = parts.map((part) => read(convertParts(part)).steps.map(pickScenarioStep))
  const twice = read(convertParts(...parts.flatMap((part) => [part, part]))).steps
  expect(twice.map(pickScenarioStep)).toEqual(once.flatMap((steps) => [...steps, ...steps]))
  expect(new Set(twice.map(({ id }) => id)).size).toBe(twice.length)
})

test('a lecture of the whole course fits in a lesson', () => {
  const lessons = COURSE_LESSONS.slice(0, 40)
  const lesson = read(convertParts(...lessons.map(({ id }) => ({ kind: 'lesson', id, notes: '' }) as const)))
  expect(lesson.steps.map(({ origin }) => origin?.step)).toEqual(lessons.flatMap(({ steps }) => steps))
})

test('what cannot be shown is named in a last step, and its text stays in the file but out of links', () => {
  const long = 'x'.repeat(MAX_STEP_NOTES_LENGTH)
  const broken = '---\ntitle: Unfinished\n---\n\n## Later\n> at: soon\n\nTo do.'
  const converted = convertParts(
    { kind: 'lesson', id: 'gone', notes: 'A secret.' },
    { kind: 'markdown', text: broken, notes: '' },
    { kind: 'own', scenario: TOUR, notes: long },
  )
  const { steps } = read(converted)
  expect(steps.slice(0, -1).map(pickScenarioStep)).toEqual(STOPS)
  for (const title of ['gone', 'Unfinished'])
    expect(steps.at(-1)?.text).toContain(sourceText('leftOutOfLecture', { title }))
  expect(steps.at(-1)?.text).toContain(sourceText('notesTooLong'))
  for (const kept of ['A secret.', broken, long]) {
    expect(converted.text).toContain(kept)
    expect(removeSpeakerNotes(converted.text)).not.toContain(kept)
  }
})

test('an empty lecture becomes a title step', () => {
  expect(read(convertParts()).steps).toMatchObject([{ title: 'Week 5', scene: null }])
})
