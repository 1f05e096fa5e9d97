import { expect, test } from 'vitest'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import { findNextDecision } from '#analysis/decisions/next-decision.ts'
import { explainDecision } from '#content/decisions/explanation.ts'
import { parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { splitOffTitle } from '#content/narration/split-off-title.ts'
import { serverId } from '#core/base/ids.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { getSlideText, type SlideState } from './slide-text.ts'

const SCENARIO = '```scenario\nservers: 3\nscript:\n  - 5 ms: time-out S3\n```'

function writeStep(step: string, scenario = SCENARIO): SlideState {
  const lesson = readLesson(parseMarkdownDocument(`---\ntitle: Week 3\n---\n\n${scenario}\n\n${step}\n`))
  // Without an ID, the options keep their order.
  return { lesson: { ...lesson, id: '' }, index: 0 }
}

/** Returns a slide's title, line of text and options, of which the correct ones have a tick. */
function read(state: SlideState): string[] {
  const { title, text, options } = getSlideText(state)
  return [title, text, ...options.map(({ text, isCorrect }) => (isCorrect ? `✓ ${text}` : text))]
}

const answer = (state: SlideState, ...chosenAnswers: number[]) =>
  read({ ...state, isAnswerRevealed: true, chosenAnswers })

test('a step has its title, its text and its place in a section or else in the lesson', () => {
  const step = '## A leader\n\nS3 leads. It won.'
  expect(read(writeStep(step))).toEqual(['A leader', 'S3 leads. It won.'])
  expect(getSlideText(writeStep(step)).position).toBe('Week 3 · 1')
  expect(getSlideText(writeStep(`# Elections\n\n${step}`)).position).toBe('Elections · 1')
})

test('the first sentence stands in for a missing title', () => {
  const { lesson } = writeStep('## A leader\n\nS3 has won the election. It leads.')
  const steps = lesson.steps.map((step) => ({ ...step, title: '' }))
  expect(read({ lesson: { ...lesson, steps }, index: 0 })).toEqual(['S3 has won the election', 'It leads.'])
})

test('the text of a text step is its body', () => {
  const slide = getSlideText(writeStep('## Plan\n> focus: text\n\n- Elections', ''))
  expect(slide).toMatchObject({ title: 'Plan', body: '- Elections', text: '' })
})

test.for([
  [['Yes', 'No', 'Maybe'], 'ABC'],
  [['S1, S2', 'S3'], 'AB'],
  [['A follower', 'B is wrong'], 'AB'],
  [['(a) and (b)', '(c) and (d)', '(f)'], 'ABC'],
  [['(c)', '(a)', 'Neither'], ''],
  [['A. Yes', 'B. No'], ''],
  [['a) Yes', 'b) No'], ''],
] as const)('the options %j have the letters %j', ([texts, letters]) => {
  const options = texts.map((text, i) => `- [${i === 0 ? 'x' : ' '}] ${text}`).join('\n')
  const slide = getSlideText(writeStep(`## Quiz\n\n### Which?\n\n${options}`))
  expect(slide.options.map(({ letter }) => letter).join('')).toBe(letters)
})

test('letters follow a shuffled order, and the answer keeps its letter', () => {
  const { lesson } = writeStep('## Quiz\n\n### Which?\n\n- [x] One\n- [ ] Two\n- [ ] Three\n- [ ] Four')
  const state = { lesson: { ...lesson, id: 'quiz' }, index: 0 }
  const { options } = getSlideText(state)
  expect(options[0]?.text).not.toBe('One')
  expect(options.map(({ letter }) => letter)).toEqual(['A', 'B', 'C', 'D'])
  const [revealed] = getSlideText({ ...state, isAnswerRevealed: true }).options
  expect(revealed?.letter).toBe(options.find(({ text }) => text === 'One')?.letter)
})

test('a question replaces the title, and then the correct option’s feedback does, whatever was chosen', () => {
  const state = writeStep(`## Two suffice

There are three.

### How many?

- [ ] One
  One is too few.
- [x] Two
  Any two pairs overlap. So two suffice.
- [ ] Three`)
  expect(read(state)).toEqual(['How many?', 'There are three.', 'One', 'Two', 'Three'])
  expect(answer(state)).toEqual(['Any two pairs overlap', 'So two suffice.', '✓ Two'])
  expect(answer(state, 0)).toEqual(['Any two pairs overlap', 'So two suffice.', 'One', '✓ Two'])
})

test('an answer comes with its question, unless that is still the title or the picture has the answer', () => {
  const getQuestion = (step: string) => getSlideText({ ...writeStep(step), isAnswerRevealed: true }).question
  const choice = '## T\n\n### Can it be lost?\n\n- [x] Yes\n- [ ] No\n\nA majority is not enough.'
  expect(getSlideText(writeStep(choice)).question).toBeUndefined()
  expect(getQuestion(choice)).toBe('Can it be lost?')
  expect(getQuestion('## T\n> answer: 0\n\n### How many?')).toBe('How many?')
  expect(getQuestion('## T\n> answer: [S3]\n\n### Who?')).toBe('Who?')
  expect(getQuestion('## T\n> answer: 0\n\n### How many?\n\nHow many?')).toBeUndefined()
  expect(getQuestion('## T\n> be: S1\n> decide: vote\n\n### Do you vote?')).toBeUndefined()
})

test('on the way to a question, the slide is headed by its text, or else by the question', () => {
  const play = (text: string) =>
    read({ ...writeStep(`## S3 wins\n> answer: [S3]\n\n${text}\n\n### Who?`), isPlayingToStep: true })
  expect(play('An election starts. Watch the votes.')).toEqual(['An election starts', 'Watch the votes.'])
  expect(play('')).toEqual(['Who?', ''])
})

test('a new title for an included step heads its answer', () => {
  const retitle = (reply: string) => {
    const { lesson } = writeStep(`## S3 wins the election\n> answer: 3\n\n### How many?\n\n${reply}`)
    const steps = lesson.steps.map((step) => ({
      ...step,
      title: 'Mine',
      origin: { kind: 'lesson' as const, id: 'week-3', title: lesson.title, step, stepNumber: 1 },
    }))
    return answer({ lesson: { ...lesson, steps }, index: 0 })
  }
  expect(retitle('S3 wins the election. All vote.')).toEqual(['Mine', 'All vote.', '✓ 3'])
  expect(retitle('Everyone votes for S3. It wins.')).toEqual([
    'Mine',
    'Everyone votes for S3. It wins.',
    '✓ 3',
  ])
})

test('an open question keeps its options, and explains the chosen one', () => {
  const state = writeStep('## Taste\n\n### Which?\n\n- [ ] A\n  It is simple.\n- [ ] B\n  It is quick.')
  expect(answer(state, 1)).toEqual(['It is quick', '', 'A', 'B'])
})

test('servers are options, with “None” if there can be several', () => {
  expect(read(writeStep('## T\n> answer: [S3]\n\n### Who?'))).toEqual(['Who?', '', 'S1', 'S2', 'S3'])
  const several = writeStep('## Two follow\n> answer: [S1, S2]\n\n### Who?')
  expect(read(several).at(-1)).toBe('None')
  expect(answer(several)).toEqual(['Two follow', '', '✓ S1', '✓ S2'])
})

test('a number or a goal’s solution appears only with the answer, and a hint never', () => {
  const number = writeStep('## T\n> answer: 0\n\n### How many?\n\nNobody has voted yet.')
  expect(read(number)).toEqual(['How many?', ''])
  expect(answer(number)).toEqual(['Nobody has voted yet', '', '✓ 0'])
  const goal = writeStep(
    '## T\n> goal: {down: [S1]}\n> allow: [crash]\n> solution: [crash S1]\n\n### Stop S1.\n\n1. A hint.\n\nThe others go on.',
  )
  expect(read(goal)).toEqual(['Stop S1.', ''])
  expect(answer(goal)).toEqual(['The others go on', '', '✓ Crash S1'])
})

test('a decision is explained by its author, or else by the rule that the core applied', () => {
  const step = '## T\n> be: S1\n> decide: vote\n\n### Do you vote?'
  expect(answer(writeStep(`${step}\n\nThe first to ask gets it.`))).toEqual(['The first to ask gets it', ''])
  const state = writeStep(step)
  const [asked = expect.unreachable()] = state.lesson.steps
  if (asked.scene === null || asked.question?.kind !== 'decide') expect.unreachable()
  const decision = findNextDecision(asked.scene, asked, asked.question) ?? expect.unreachable()
  expect(answer(state)).toEqual(splitOffTitle(explainDecision(decision)))
})

test('“who can win?” is explained by its author, or else by the simulated elections', () => {
  const electionForecasts = [
    { server: serverId(1), wins: false, noElectionReason: 'down' },
    { server: serverId(2), wins: false, noElectionReason: 'paused', oneWayLinks: null },
    { server: serverId(3), wins: true },
  ] as ElectionForecast[]
  const ask = (reply: string) => ({
    ...writeStep(`## T\n> ask: winners\n\n### Who?\n\n${reply}`),
    electionForecasts,
  })
  expect(answer(ask('Only the best log wins.'))).toEqual(['Only the best log wins', '', '✓ S3'])
  const [title, text, option] = answer(ask(''))
  expect(`${title}.`).toBe(sourceText('canWin', { winners: 'S3' }))
  expect([text, option]).toEqual([`**S2** ${sourceText('candidateIsPaused')}`, '✓ S3'])
})
