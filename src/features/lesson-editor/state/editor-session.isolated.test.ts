// @module-tag long/editor

import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { LIBRARY_LESSONS } from '#content/built-in/library-lessons.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { BUILT_IN_LECTURES } from '#content/lectures/ready-topics.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { createImageId, embedImages, extractImages } from '#content/lessons/image-text.ts'
import { includeSteps } from '#content/lessons/include.ts'
import {
  BLANK_LESSON,
  BLANK_STEP,
  type Lesson,
  type LessonStep,
  listImages,
  TITLE_SLIDE_FIELDS,
} from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { mergeScripts } from '#content/lessons/markdown/scene.ts'
import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { getLesson } from '#content/lessons/testing/lesson-text.ts'
import { formatTextBlock, parseTextBlocks } from '#content/narration/text-blocks.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import { highlightServers } from '#core/scenario/step.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { addImage, imageStore, toLessonFile } from '#services/lessons/images.ts'
import { hashIncludedSteps } from '#services/lessons/included-changes.ts'
import { encodeLessonLink, loadLessonText } from '#services/lessons/lesson-links.ts'
import {
  addLesson,
  findSavedLesson,
  peekLessonTitle,
  savedLessonStore,
  updateLesson,
} from '#services/lessons/saved-lessons.ts'
import { recordSavedPage } from '#services/sharing/hosted-pages.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { formatSelectedSteps, toClipboardText } from '../model/copied-steps.ts'
import { listDecisionChoices } from '../model/decisions.ts'
import {
  changeRun,
  type Draft,
  deleteSteps,
  duplicateSteps,
  getShownStep,
  insertImageStep,
  insertMoment,
  insertSteps,
  listSelectedIndexes,
  listSelectedSteps,
  moveSteps,
  placeImage,
  setImage,
  TITLE_INDEX,
  toggleHighlight,
  updateStep,
  updateTitleSlide,
} from '../model/edits.ts'
import { SAMPLE_LESSON } from '../testing/sample-lesson.ts'
import { addRunToLesson } from './add-run.ts'
import { EditorSession } from './editor-session.ts'
import { createClusterStep, toScene } from './moments.ts'
import { copySelectedSteps, pasteText } from './step-clipboard.ts'

let disconnect = () => {}

function open(text: string, id: string | null = null) {
  disconnect()
  const session = new EditorSession({ text, saved: findSavedLesson(id) })
  disconnect = session.connect()
  const getDraft = () => session.state.getState().draft as Draft
  return {
    session,
    getDraft,
    getText: () => session.state.getState().text,
    select: (id: string) => session.select(getDraft().lesson.steps.findIndex((step) => step.id === id)),
  }
}

beforeEach(() => savedLessonStore.setState({ all: [] }))
afterEach(finishPendingWork)

function parse(text: string): Lesson {
  const parsed = parseLessonFile(text)
  if (!parsed.ok) throw new Error(`line ${parsed.line}: ${parsed.sentence}\n${text}`)
  return parsed.lesson
}

/** Text is the same if it is shown the same. */
const normalize = (text: string): string =>
  parseTextBlocks(text)
    .map((block) => formatTextBlock(block))
    .join('\n\n')
    .replaceAll('```scenario', '```text')
    .replace(/\s+/g, ' ')

/** Returns all that the reader of a step gets. */
function describeStep({ id, scene, origin, needsReview = false, notes, ...step }: LessonStep) {
  const shown = JSON.stringify(step, (name, value) =>
    ['text', 'reply', 'title'].includes(name) ? normalize(value) : value,
  )
  return {
    ...JSON.parse(shown),
    notes: notes.trim(),
    needsReview,
    id: origin ? `${origin.id}/${origin.step.id}` : id,
    scene: scene && { ...scene, name: '', view: scene.view.selection },
  }
}

const describeSteps = ({ steps }: Lesson) => steps.map(describeStep)

const describeTitleSlide = (lesson: Lesson) => TITLE_SLIDE_FIELDS.map((name) => lesson[name] || '')

/** Makes every step count as edited, and as a copy if it was included. */
function touchAll(session: EditorSession): void {
  session.edit((draft) => {
    const steps = draft.lesson.steps.map(({ origin, ...step }) => ({
      ...step,
      section: step.section === origin?.title ? '' : step.section,
    }))
    return { ...draft, lesson: { ...draft.lesson, steps } }
  })
}

const FILES = import.meta.glob<string>(
  ['../../../content/{lessons/course,challenges}/**/*.md', '!**/*.zh-CN.md'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
)

describe('a round trip', () => {
  test('covers the whole course', () =>
    expect(Object.keys(FILES)).toHaveLength(COURSE_LESSONS.length + COURSE_CHALLENGES.length))

  test.for(splitByTestSize(Object.entries(FILES), 20))('keeps the file %s', { tags: 'sized' }, ([, text]) => {
    const { session, getText } = open(text)
    const original = parse(text)
    session.edit((draft) => ({ ...draft }))
    expect(getText()).toBe(text)
    touchAll(session)
    const edited = parse(getText())
    expect({ ...edited, steps: describeSteps(edited) }).toEqual({
      ...original,
      steps: describeSteps(original),
    })
    for (const comment of text.match(/(?<=^[ >]+)# .*/gm) ?? []) expect(getText()).toContain(comment)
  })

  const BUILT_IN = [
    ...[...COURSE_LESSONS, ...BUILT_IN_LECTURES].map((lesson) => ({ lesson, kind: 'lesson' }) as const),
    ...LIBRARY_LESSONS.map((lesson) => ({ lesson, kind: 'scenario' }) as const),
  ]

  test.for(BUILT_IN)(
    'keeps a copy of each step of the $kind $lesson.id',
    { tags: 'slow' },
    ({ lesson, kind }) => {
      const { session, getText } = open(formatLesson({ ...lesson, steps: includeSteps(lesson, kind) }))
      touchAll(session)
      expect(getText()).not.toContain('```include')
      const content = (lesson: Lesson) =>
        describeSteps(lesson).map((step) => ({ ...step, id: '', section: '' }))
      expect(content(parse(getText()))).toEqual(content(lesson))
    },
  )
})

test('an edit changes only its own step, and keeps what the form lacks', () => {
  const { session, getText, select } = open(SAMPLE_LESSON)
  select('leader')
  session.edit((draft) => updateStep(draft, { text: 'S1 leads.' }))
  const [before, after] = [SAMPLE_LESSON, getText()].map((text) => text.split(/^(?=## )/m))
  expect(after?.toSpliced(2, 1)).toEqual(before?.toSpliced(2, 1))
  expect(after?.[2]).toBe(
    '## A leader {#leader}\n> at: 90 ms\n> # the winner\n> highlight: [S1]\n> rules: [leader.ownTerm]\n> expect: {leaders: [S1]}\n\nS1 leads.\n\n<!-- Pause here. -->\n\n',
  )
})

test('renaming the lesson keeps the rest of the front matter', () => {
  const { session, getText } = open(SAMPLE_LESSON)
  session.edit((draft) => ({ ...draft, lesson: { ...draft.lesson, title: 'Week 2: votes' } }))
  expect(getText()).toBe(SAMPLE_LESSON.replace('Week 1', '"Week 2: votes"'))
})

test.for([
  [
    'an include of nothing that exists',
    '## Without the command',
    '```include\nlesson: figure8\n```\n\n<!-- Mine -->\n\n',
  ],
  ['a heading that repeats', '## A question', '# Elections\n\n<!-- Again -->\n\n'],
  ['a heading at the end', /$/, '\n# Next week\n\n<!-- To write -->\n'],
] as const)('an edit keeps %s', ([, place, piece]) => {
  const text = SAMPLE_LESSON.replace(place, `${piece}$&`)
  const { session, getText } = open(text)
  session.edit((draft) => ({ ...draft }))
  expect(getText()).toBe(text)
})

test('an edit keeps a comment that has quotes', () => {
  const { session, getText } = open(SAMPLE_LESSON.replace('the winner', 'don\'t "move" #1'))
  touchAll(session)
  expect(getText()).toContain('> # don\'t "move" #1\n')
})

test('an edit that would make the lesson unreadable is refused', () => {
  const { session, getText, select } = open(SAMPLE_LESSON)
  select('leader')
  session.edit((draft) => updateStep(draft, { targets: highlightServers(9) }))
  expect(getText()).toBe(SAMPLE_LESSON)
  expect(uiStore.getState().toast?.text).toContain(sourceText('editRefused'))
})

test('commands that end like a suffix survive', () => {
  const step = createClusterStep(3)
  const script = [
    ['x', 'once'],
    ['to', 'S1'],
  ].map(([key = '', value = '']) => ({
    at: millis(1),
    skip: 0,
    act: { kind: 'Command', server: null, command: { kind: 'Put', key, value } } as const,
  }))
  const steps = [{ ...step, id: 'a', scene: step.scene && { ...step.scene, script } }]
  expect(parse(formatLesson({ ...BLANK_LESSON, steps })).steps[0]?.scene?.script).toEqual(script)
})

test('a block of code without an end is a mistake', () =>
  expect(parseLessonFile(`${SAMPLE_LESSON}\n\`\`\`js\nlet a\n`)).toMatchObject({
    sentence: sourceText('unclosedCode', { fence: '```' }),
  }))

const crash = (draft: Draft, at: number): Draft => {
  const scene = getShownStep(draft)?.scene ?? null
  if (scene === null) return draft
  const item = { at: micros(at), skip: 0, act: { kind: 'Crash', server: serverId(1) } } as const
  return changeRun(draft, { ...scene, script: mergeScripts(scene.script, [item]) }, item)
}

test('changing a run marks its later steps, and no others', () => {
  const { session, getText, select } = open(SAMPLE_LESSON)
  select('leader')
  session.edit((draft) => crash(draft, millis(150)))
  const { steps } = parse(getText())
  expect(steps.filter((step) => step.needsReview).map(({ id }) => id)).toEqual([
    'question',
    'task',
    'after-the-task',
  ])
  expect(steps.at(-1)?.scene).toEqual(parse(SAMPLE_LESSON).steps.at(-1)?.scene)
  expect(getText()).toContain(
    '  # S1 is the first to time out.\n  - 10 ms: time-out S1\n  # the first command\n',
  )
})

test('a run that another interrupts is still one run after a reload', () => {
  const first = open(SAMPLE_LESSON)
  first.select('leader')
  first.session.edit((draft) => insertSteps(draft, [createClusterStep(3)]))
  const { session, getDraft, select } = open(first.getText())
  select('leader')
  session.edit((draft) => crash(draft, millis(150)))
  expect(getDraft().lesson.steps.filter((step) => step.needsReview)).toHaveLength(3)
})

test('dropping an included step keeps the others by reference, and only a new moment copies one', () => {
  const { session, getText, select } = open(SAMPLE_LESSON)
  const [first, second, third, ...rest] = getLesson('is-a-majority-enough').steps
  select(`is-a-majority-enough_${second?.id}`)
  session.edit(deleteSteps)
  session.edit((draft) => updateStep(draft, { notes: 'Slowly.' }))
  const listIncluded = () => parse(getText()).steps.flatMap(({ origin }) => origin?.step ?? [])
  expect(listIncluded()).toEqual([first, third, ...rest])
  session.edit((draft) => updateStep(draft, { title: 'Mine' }))
  expect(listIncluded()).toEqual([first, third, ...rest])
  session.edit((draft) => updateStep(draft, { at: millis(1) }))
  expect(listIncluded()).toEqual([first, ...rest])
  expect(parse(getText()).steps.find(({ title }) => title === 'Mine')).toMatchObject({
    text: third?.text,
    notes: 'Slowly.',
    at: millis(1),
  })
})

test('a moment goes among the steps of its run, in the order of time', () => {
  const { session, getDraft, select } = open(SAMPLE_LESSON)
  select('question')
  session.edit((draft) =>
    insertMoment(draft, { ...BLANK_STEP, scene: getShownStep(draft)?.scene ?? null, at: millis(60) }),
  )
  expect(
    getDraft()
      .lesson.steps.slice(0, 3)
      .map(({ id }) => id),
  ).toEqual(['your-vote', 'step', 'leader'])
  expect(getShownStep(getDraft())?.section).toBe('Elections')
})

test('text that does not parse survives both views, and blocks the form', () => {
  const { session, getText } = open(SAMPLE_LESSON)
  const broken = SAMPLE_LESSON.replace('at: 90 ms', 'at: soon')
  session.showView('markdown')
  session.write(broken)
  session.showView('slides')
  expect(session.state.getState().parseError?.line).toBe(broken.split('\n').indexOf('> at: soon') + 1)
  session.edit(deleteSteps)
  expect(getText()).toBe(broken)
  expect(open(broken, session.save()).session.state.getState()).toMatchObject({
    text: broken,
    view: 'markdown',
  })
})

test('undo selects the step that it changes', () => {
  const { session, getDraft, select } = open(SAMPLE_LESSON)
  for (const change of [deleteSteps, (draft: Draft) => updateStep(draft, { title: 'Other' })]) {
    select('question')
    session.edit(change)
    select('leader')
    session.undoOrRedo('undo')
    expect(getShownStep(getDraft())?.id).toBe('question')
  }
})

test('undo and redo select a reworded step in the middle of an include block', () => {
  const { session, getDraft } = open('---\ntitle: A\n---\n\n```include\nlesson: raft-in-ten-minutes\n```\n')
  for (const index of [3, 7]) {
    session.select(index)
    session.edit((draft) => updateStep(draft, { title: 'Mine' }))
  }
  const selected = (['undo', 'undo', 'redo', 'redo'] as const).map((direction) => {
    session.undoOrRedo(direction)
    return getDraft().index
  })
  expect(selected).toEqual([7, 3, 3, 7])
})

test('quotes in what is typed neither start a comment nor change the title', () => {
  const block = [
    'lesson: raft-in-90-minutes',
    'steps: when-safe',
    'options: {1: {text: 5" disk, reply: "See #2"}}',
  ]
  const { session, getText } = open(`---\ntitle: A\n---\n\n\`\`\`include\n${block.join('\n')}\n\`\`\`\n`)
  session.edit((draft) =>
    updateTitleSlide(updateStep(draft, { title: 'B' }), { title: 'Week 3: the "leader"' }),
  )
  expect(getText().match(/#2/g)).toHaveLength(1)
  expect(peekLessonTitle(getText())).toBe('Week 3: the "leader"')
})

test('a link has its author’s notes, unless two lessons differ only in theirs', async () => {
  const withNotes = (notes: string) => `---\ntitle: Twins\n---\n\n## A\n\n<!-- ${notes} -->\n`
  const link = (await encodeLessonLink(withNotes('Monday'))) ?? ''
  addLesson(withNotes('Monday'))
  expect(await loadLessonText(link)).toMatchObject({ text: withNotes('Monday') })
  addLesson(withNotes('Friday'))
  expect(await loadLessonText(link)).toEqual({ text: removeSpeakerNotes(withNotes('')), saved: undefined })
})

test('a run of typing is one undo step, whatever it contains', () => {
  const { session, getText, select } = open(SAMPLE_LESSON)
  select('question')
  session.edit(deleteSteps)
  const afterDeletion = getText()
  // A trailing space does not change the Markdown.
  for (let count = 1; count <= 105; count++)
    for (const text of ['word '.repeat(count).trim(), 'word '.repeat(count)])
      session.edit((draft) => updateStep(draft, { text }), 'text')
  session.undoOrRedo('undo')
  expect(getText()).toBe(afterDeletion)
  session.undoOrRedo('undo')
  expect(getText()).toBe(SAMPLE_LESSON)
})

describe('several steps', () => {
  const SECTIONS = `---\ntitle: A\n---\n\n${['# X', '## a', '## b', '# Y', '## c', '## d', '# Z', '## e'].join('\n\n')}\n`
  const moveTo = (to: number) => (draft: Draft) => moveSteps(draft, to)

  test.for([
    ['are deleted', [1, 3], deleteSteps, 'Xa Yc Ze', 'c'],
    ['are duplicated', [0, 2], duplicateSteps, 'Xa Xb Yc Ya Yc Yd Ze', 'a c'],
    ['move down into a section', [0, 2], moveTo(4), 'Xb Yd Ze Za Zc', 'a c'],
    ['move up into a section', [2, 4], moveTo(1), 'Xa Xc Xe Xb Yd', 'c e'],
    ['keep their heading if they are a whole section', [2, 3], moveTo(0), 'Yc Yd Xa Xb Ze', 'c d'],
    ['are not all deleted', [0, 1, 2, 3, 4], deleteSteps, 'Xa Xb Yc Yd Ze', 'a b c d e'],
  ] as const)('%s', ([, selection, change, order, selected]) => {
    const { session, getDraft, getText } = open(SECTIONS)
    session.select(selection[0], selection)
    session.edit(change)
    const { steps } = parse(getText())
    expect(steps.map(({ section, title }) => section + title).join(' ')).toBe(order)
    expect(
      listSelectedIndexes(getDraft())
        .map((i) => steps[i]?.title)
        .join(' '),
    ).toBe(selected)
    session.undoOrRedo('undo')
    expect(getText()).toBe(SECTIONS)
  })
})

describe('an image', () => {
  const url = 'data:image/png;base64,CCCC'
  const image = { id: createImageId(url), alt: 'Two [logs] \\ <b>' }

  test('goes on the title slide or a text step, and never replaces a run unasked', () => {
    const { session, getText, select } = open(SAMPLE_LESSON)
    for (const id of ['leader', 'three-rules', 'none, so the title slide']) {
      select(id)
      session.edit((draft) => placeImage(draft, image))
    }
    const lesson = parse(getText())
    expect([lesson, ...lesson.steps.slice(1, 4)]).toMatchObject([
      { image },
      { id: 'leader', scene: { servers: 3 } },
      { image, scene: null, text: '' },
      { image, id: 'three-rules', text: expect.stringContaining('One vote') },
    ])
  })

  test('comes back with undo after a reload, and is in the file', async () => {
    const first = open(SAMPLE_LESSON)
    addImage(image.id, url)
    first.session.edit((draft) => placeImage(draft, image))
    first.session.edit(deleteSteps)
    imageStore.setState({}, true)
    const { session, getText } = open(first.getText(), first.session.save())
    session.undoOrRedo('undo')
    expect(getText()).not.toContain(url)
    expect(await toLessonFile(getText())).toBe(`${getText()}\n[${image.id}]: ${url}\n`)
  })
})

test('says what an update has changed in the included steps, until that is dismissed', () => {
  const id = addLesson(SAMPLE_LESSON)
  const [added, revised, ...same] = Object.entries(hashIncludedSteps(parse(SAMPLE_LESSON)))
  const [first, second] = getLesson('is-a-majority-enough').steps
  updateLesson(id, SAMPLE_LESSON, {
    included: { ...Object.fromEntries(same), [revised?.[0] ?? '']: 1, gone: added?.[1] ?? 0 },
  })
  const getNotice = () => open(SAMPLE_LESSON, id).session.state.getState().notice
  expect(getNotice()).toContain(sourceText('includedStepsChanged'))
  expect(getNotice()).toContain(`New: “${first?.title}”. Revised: “${second?.title}”. 1 slide was removed.`)
  open(SAMPLE_LESSON, id).session.dismissNotice()
  expect(getNotice()).toBe('')
})

/** Pieces that mean something in Markdown or YAML. */
const typedText = fc
  .array(
    fc.constantFrom(
      ...[
        'word',
        ' ',
        '\n',
        '\n\n',
        '- ',
        '  - ',
        '1. ',
        '2) ',
        '* ',
        '+ ',
        '# ',
        '## ',
        '### ',
        '> ',
        '---',
        '===',
        '***',
        '___',
      ],
      ...[
        '```',
        '```scenario',
        '~~~',
        '`',
        '|',
        '|-|',
        '[ ] ',
        '[x] ',
        '<b>',
        '<!--',
        '-->',
        '![a](b)',
        '[a](http://b)',
        '[a]: b',
      ],
      ...['at: 5 ms', '{#id}', '\\', '&amp;', '**', '"', ':', '领导者', '    '],
    ),
    { maxLength: 8 },
  )
  .map((pieces) => pieces.join(''))
const typedLine = typedText.map((text) => text.replaceAll('\n', ' '))
const anyIndex = fc.nat(30)
const INCLUDABLE = ['two-leaders', 'append-entries', 'raft-in-ten-minutes'].flatMap((id) =>
  includeSteps(getLesson(id)),
)

const IMAGE_URLS = ['png;base64,AAAA', 'jpeg;base64,BBBB'].map((data) => `data:image/${data}`)

const anyEdit = fc.oneof<fc.Arbitrary<(draft: Draft) => Draft>[]>(
  fc.constantFrom(deleteSteps, duplicateSteps),
  anyIndex.map((to) => (draft) => moveSteps(draft, to % draft.lesson.steps.length)),
  typedText.map((text) => (draft) => updateStep(draft, { text })),
  typedText.map((notes) => (draft) => updateStep(draft, { notes })),
  typedLine.map((title) => (draft) => updateStep(draft, { title })),
  typedText.map((text) => (draft) => insertSteps(draft, [{ ...BLANK_STEP, text }])),
  typedLine.map((text) => (draft) => {
    const question = getShownStep(draft)?.question
    if (!question) return draft
    const reworded =
      question.kind === 'choice'
        ? { options: question.options.with(0, { text: `A${text}`, reply: text }) }
        : { reply: text }
    return updateStep(draft, { question: { ...question, ...reworded, text: `${text}?` } })
  }),
  fc.constant((draft) =>
    getShownStep(draft)?.scene ? highlightServers(1).reduce(toggleHighlight, draft) : draft,
  ),
  fc.tuple(fc.constantFrom('description', 'author', 'course'), typedLine).map(
    ([name, text]) =>
      (draft) =>
        updateTitleSlide(draft, { [name]: text }),
  ),
  fc
    .tuple(fc.constantFrom(placeImage, setImage, insertImageStep), fc.constantFrom(...IMAGE_URLS), typedLine)
    .map(([place, url, alt]) => (draft) => {
      const id = createImageId(url)
      addImage(id, url)
      return place(draft, { id, alt })
    }),
  fc.constant((draft) => setImage(draft, undefined)),
  fc.tuple(typedLine, typedLine, typedLine).map(([text, option, reply]) => (draft) => {
    const options = [
      { text: `A${option}`, reply },
      { text: `${option}B`, reply: '' },
    ]
    return updateStep(draft, { question: { kind: 'choice', text: `${text}?`, options, right: 1 } })
  }),
  anyIndex.map((start) => (draft) => insertSteps(draft, INCLUDABLE.slice(start, start + 3))),
  fc.constant((draft) => insertSteps(draft, [createClusterStep(3)])),
  fc.nat(600_000).map((at) => (draft) => crash(draft, at)),
  fc.tuple(fc.nat(600_000), typedText, anyIndex).map(([at, reply, pick]) => (draft) => {
    const scene = getShownStep(draft)?.scene ?? null
    if (scene === null) return draft
    const step = { ...BLANK_STEP, scene, at: micros(at) }
    const choice = listDecisionChoices(scene, step)[pick % 6]
    const asked = choice ? { ...choice, question: { ...choice.question, reply } } : {}
    return highlightServers(1).reduce(toggleHighlight, insertMoment(draft, { ...step, ...asked }))
  }),
)

/** What the fuzzer has copied: the clipboard's text, and the steps that pasting it must add. */
interface FuzzedClipboard {
  text: string
  steps: readonly LessonStep[]
}

type Editor = ReturnType<typeof open>
type Operation = (editor: Editor, clipboard: FuzzedClipboard) => void

/** Checks that `insert` adds `added` at `index`, and that all other steps stay as they were. */
function expectInsertion(
  { getText }: Editor,
  index: number,
  added: readonly LessonStep[],
  insert: () => void,
) {
  const describeContent = (step: LessonStep) => ({ ...describeStep(step), id: '', section: '' })
  const before = parse(getText())
  insert()
  const after = parse(getText())
  expect(describeSteps(after).toSpliced(index, added.length)).toEqual(describeSteps(before))
  expect(after.steps.slice(index, index + added.length).map(describeContent)).toEqual(
    added.map(describeContent),
  )
}

const paste: Operation = (editor, { text, steps }) =>
  expectInsertion(editor, (listSelectedIndexes(editor.getDraft()).at(-1) ?? TITLE_INDEX) + 1, steps, () =>
    pasteText(editor.session, text),
  )

const copyOrCut =
  (action: 'cut' | 'copy'): Operation =>
  ({ session, getDraft }, clipboard) => {
    const steps = listSelectedSteps(getDraft())
    copySelectedSteps(session, action, { setData: (_, text) => Object.assign(clipboard, { text, steps }) })
  }

const OTHER_LESSONS = [SAMPLE_LESSON, ...Object.values(FILES)]

const anyTransfer = fc.oneof<fc.Arbitrary<Operation>[]>(
  fc.constantFrom(copyOrCut('copy'), copyOrCut('cut')),
  fc.constant(paste),
  fc
    .tuple(fc.constantFrom(...OTHER_LESSONS), fc.uniqueArray(fc.nat(9), { minLength: 1, maxLength: 4 }))
    .map(([file, indexes]) => (editor) => {
      const lesson = parse(file)
      const draft = { lesson, index: 0, selection: indexes.map((i) => i % lesson.steps.length) }
      paste(editor, {
        text: toClipboardText(formatSelectedSteps(draft), () => null),
        steps: listSelectedSteps(draft),
      })
    }),
  fc.nat(2000).map((length) => (editor, { text }) => {
    paste(editor, { text: text.trimEnd().slice(0, -1 - length), steps: [] })
  }),
  fc.constantFrom(...LIBRARY_LESSONS).map(({ steps: told }) => (editor) => {
    const scene = told[0]?.scene ? toScene(told[0].scene) : null
    const steps = told
      .slice(0, 3)
      .map(({ at, skip, text }, i) => ({ ...BLANK_STEP, id: `step-${i + 1}`, scene, at, skip, text }))
    const index = editor.getDraft().index + 1
    const lesson = { text: editor.getText(), saved: findSavedLesson(editor.session.save()) }
    expectInsertion(editor, index, steps, () => addRunToLesson(steps, lesson, index))
  }),
)

const anyIndexes = fc.array(anyIndex, { minLength: 1, maxLength: 3 })

const anyAction = fc.oneof(
  { weight: 5, arbitrary: fc.record({ indexes: anyIndexes, edit: anyEdit }) },
  { weight: 3, arbitrary: fc.record({ indexes: anyIndexes, transfer: anyTransfer }) },
  { weight: 2, arbitrary: fc.constantFrom('undo', 'redo', 'reload', 'switch views') },
)

test('no sequence of edits, pastes, added runs, undos and reloads loses anything', {
  tags: 'slow',
}, async () => {
  const check = async (
    actions: readonly (typeof anyAction extends fc.Arbitrary<infer Action> ? Action : never)[],
  ) => {
    let editor = open(SAMPLE_LESSON)
    const history = [SAMPLE_LESSON]
    let current = 0
    const clipboard: FuzzedClipboard = { text: '', steps: [] }
    for (const action of actions) {
      const { session, getDraft, getText } = editor
      if (action === 'reload') editor = open(getText(), session.save())
      else if (action === 'switch views')
        for (const view of ['markdown', 'slides'] as const) session.showView(view)
      else if (action === 'undo' || action === 'redo') {
        session.undoOrRedo(action)
        current = Math.max(0, Math.min(history.length - 1, current + (action === 'undo' ? -1 : 1)))
      } else {
        const indexes = action.indexes.map((i) => (i % (getDraft().lesson.steps.length + 1)) + TITLE_INDEX)
        session.select(indexes[0] ?? 0, indexes)
        if ('edit' in action) session.edit(action.edit)
        else action.transfer(editor, clipboard)
        if (getText() !== history[current]) history.splice(++current, Infinity, getText())
      }
      expect(editor.getText()).toBe(history[current])
      expect(findSavedLesson(editor.session.save())?.text).toBe(history[current])
      const saved = parse(editor.getText())
      expect(describeSteps(saved)).toEqual(describeSteps(editor.getDraft().lesson))
      expect(describeTitleSlide(saved)).toEqual(describeTitleSlide(editor.getDraft().lesson))
      const file = extractImages(embedImages(editor.getText(), (id) => imageStore.getState()[id]))
      expect(file.text).toBe(editor.getText())
      expect(new Set(file.images.keys())).toEqual(new Set(listImages(saved).map(({ id }) => id)))
      expect(saved).toMatchObject({ title: 'Week 1', minutes: 12, recap: ['A leader needs a majority.'] })
    }
    // Otherwise the saves of a long sweep pile up, and outlast the test.
    await finishPendingWork()
  }
  await fc.assert(fc.property(fc.array(anyAction, { minLength: 1, maxLength: 15, size: 'max' }), check), {
    seed: FUZZ_SEED,
    numRuns: byTestSize({ full: 25, long: 1500 }),
  })
})

test('whatever is typed into a field is read back as it is shown', { tags: 'slow' }, async () => {
  const { lesson } = open(SAMPLE_LESSON).getDraft()
  const check = (title: string, text: string, line: string, reply: string) => {
    const options = [
      { text: `${line}A`, reply: line },
      { text: `B${line}`, reply: '' },
    ]
    const steps: LessonStep[] = [
      {
        ...BLANK_STEP,
        id: 'a',
        title,
        text,
        notes: text,
        question: { kind: 'choice', text: `${line}?`, options, right: 0 },
      },
      { ...createClusterStep(3), id: 'b', text, question: { kind: 'winners', text: line, reply } },
    ]
    expect(describeSteps(parse(formatLesson({ ...lesson, title, steps })))).toEqual(steps.map(describeStep))
  }
  await fc.assert(fc.property(typedLine, typedText, typedLine, typedText, check), {
    seed: FUZZ_SEED,
    examples: [
      ['', '', '', '**|\n|-|'],
      ['', '', '', '1. word\n  - word'],
    ],
    numRuns: byTestSize({ full: 1500, long: 30_000 }),
  })
})

test('a new step does not get the ID of a deleted one that any web page has had', () => {
  const { session, getDraft, getText } = open(SAMPLE_LESSON)
  const savePage = () =>
    recordSavedPage(session.save(), { text: getText(), steps: getDraft().lesson.steps, hasNotes: false })
  const listIds = () => parse(getText()).steps.map(({ id }) => id)
  const original = listIds()
  session.edit((draft) => insertSteps(draft, [BLANK_STEP]))
  expect(listIds()).toEqual(original.toSpliced(1, 0, 'step'))
  savePage()
  session.edit(deleteSteps)
  savePage()
  session.edit((draft) => insertSteps(draft, [BLANK_STEP, BLANK_STEP], 1))
  expect(listIds()).toEqual(original.toSpliced(1, 0, 'step-3', 'step-2'))
})
