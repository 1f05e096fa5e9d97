import { act, render, screen } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import {
  click,
  isDisabled,
  playUntilPaused,
  press,
  readToast,
  renderControls,
  wait,
} from '#app/testing/render-controls.tsx'
import { BLANK_LESSON, BLANK_STEP, listScenes } from '#content/lessons/lesson.ts'
import { parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  getLessonStore,
  jumpToStep,
  type LessonState,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'
import { revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { resolveLessonStep } from '#services/lessons/load-lesson.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { getPermissions, type LessonPermissions, STEP_LOCKED_MESSAGE } from '../lesson-mode.ts'
import { ANSWER_REQUIRED_MESSAGE } from '../navigation/StepNavigation.tsx'
import { useLessonKeys } from '../use-lesson-keys.ts'
import { StepPanel } from './StepPanel.tsx'

const QUESTION = '### Who?\n\n- [x] Ann\n  Because.\n- [ ] Bob\n  Not quite.'
const STEPS = [
  `## Guess {#guess}\n> predict: true\n\nOne.\n\n${QUESTION}`,
  '## See {#see}\n\nTwo.\n\nThree:\n\n- `a`\n- [b](https://b.example/)',
  `## Check {#check}\n\nFour.\n\n${QUESTION}`,
]
const parse = (...blocks: readonly unknown[]) =>
  readLesson(parseMarkdownDocument(`---\ntitle: Example\n---\n${blocks.join('\n\n')}`))
const LESSON = parse(...STEPS)

function renderPanel(state: Partial<LessonState>, lesson = LESSON) {
  const run = new Run(listScenes(lesson)[0])
  const view = render(
    <RunContext value={run}>
      <StepPanel endAction={null} />
    </RunContext>,
  )
  act(() => getLessonStore(run).setState({ lesson, ...state }))
  return view.container
}

const VERDICTS = '[data-verdict], [data-wrong], [data-correct]'
const listSegmentTitles = () => screen.getAllByRole('button', { name: /^Step/ }).map(({ title }) => title)

test('only the question after the teaching is graded and marked', () => {
  expect(listGradedQuestions(LESSON).map(({ stepIndex }) => stepIndex)).toEqual([2])
  const panel = renderPanel({ index: 2, chosenAnswers: [1], isAnswerRevealed: true })
  expect(panel.querySelectorAll(VERDICTS)).toHaveLength(3)
  expect(panel.querySelector('.question-label')).toBeNull()
})

test.for([[[0]], [[1]], [[]]])('the prediction %j is explained without a verdict', ([chosenAnswers = []]) => {
  const panel = renderPanel({ index: 0, chosenAnswers, isAnswerRevealed: true })
  expect(panel.querySelector('.question-label')).not.toBeNull()
  expect(panel.querySelectorAll(VERDICTS)).toHaveLength(0)
  expect(panel.querySelector('[data-outcome]')?.textContent).toBe('Ann')
  expect(panel.textContent).toContain('Because.')
  expect(panel.textContent.includes('Not quite.')).toBe(chosenAnswers[0] === 1)
  expect(panel.textContent.includes(sourceText('predictionHeld'))).toBe(chosenAnswers[0] === 0)
})

test('a step shows its paragraphs, list and link', () => {
  const panel = renderPanel({ index: 1 })
  expect(panel.querySelector('.markup-paragraph')?.textContent.trim()).toBe('Three:')
  expect(panel.querySelector('[role=listitem] code')?.textContent).toBe('a')
  expect(screen.getByRole('link', { name: 'b' }).getAttribute('href')).toBe('https://b.example/')
})

test('the progress bar has a segment for each step', () => {
  renderPanel({ index: 0 })
  expect(listSegmentTitles()).toEqual(['Guess', 'See', 'Check'])
})

test('a lesson with sections names the current one, and shows its progress by section', () => {
  renderPanel({ index: 1 }, parse('# First', STEPS[0], STEPS[1], '# Second', STEPS[2]))
  expect(screen.getByRole('heading').textContent).toBe('First')
  expect(listSegmentTitles()).toEqual(['First', 'Second'])
})

test('a link finds a step by its ID, and says so if there is none', () => {
  expect(resolveLessonStep(LESSON, { stepNumber: 1, stepId: 'check' })).toEqual({ stepNumber: 3, notice: '' })
  expect(resolveLessonStep(LESSON, { stepNumber: 2 })).toEqual({ stepNumber: 2, notice: '' })
  expect(resolveLessonStep(LESSON, { stepNumber: 1, stepId: 'gone' }).notice).toContain('gone')
})

function Player({
  permissions,
  hasTitleSlide = false,
}: {
  permissions: LessonPermissions
  hasTitleSlide?: boolean
}) {
  useLessonKeys(permissions, { hasTitleSlide, hasSummary: true })
  return (
    <StepPanel
      endAction={null}
      hasTitleSlide={hasTitleSlide}
      summary={<p>Well done.</p>}
      requiresAnswer={!permissions.canSkipQuestions}
      lastUnlockedIndex={permissions.lastUnlockedIndex}
    />
  )
}

describe('moving through a lesson', () => {
  const READING = getPermissions({ kind: 'reading', onRetry: () => {} }, { lesson: LESSON, index: 0 })
  const PLAYED_LESSON = {
    ...BLANK_LESSON,
    steps: [0, 5, 10].map((ms) => ({ ...BLANK_STEP, scene: FRESH_SCENARIO, at: millis(ms) })),
  }

  async function renderLesson(lesson = LESSON, index = 0, limits: Partial<LessonPermissions> = {}) {
    const run = await renderControls(<Player permissions={{ ...READING, ...limits }} />, 0)
    act(() => void startLesson(run, lesson, index))
    await wait()
    return run
  }

  const readStep = () => document.querySelector('[aria-current=step]')?.ariaLabel
  const isAnswerShown = () => document.body.textContent.includes('Because.')

  test('the forward button shows the answer before it leaves a question, and Back returns to it', async () => {
    await renderLesson()
    expect(isDisabled('Back')).toBe(true)
    await click('Show answer')
    expect([readStep(), isAnswerShown()]).toEqual(['Step 1', true])
    await click('Next')
    expect(readStep()).toBe('Step 2')
    await click('Back')
    expect(readStep()).toBe('Step 1')
  })

  test.for([
    ['ArrowRight', 3],
    ['PageDown', 3],
    ['Space', 3],
    ['Enter', 3],
    ['ArrowLeft', 1],
    ['PageUp', 1],
    ['3', 3],
    ['4', 2],
  ] as const)('at the second of three steps, %s leads to step %i', async ([key, step]) => {
    await renderLesson(LESSON, 1)
    await press(key)
    expect(readStep()).toBe(`Step ${step}`)
  })

  test.for([
    ['Back', () => click('Back')],
    ['←', () => press('ArrowLeft')],
  ] as const)(
    '%s leads from the first step to a title slide, and → returns to that step',
    async ([, goBack]) => {
      const run = await renderControls(<Player permissions={READING} hasTitleSlide />, 0)
      act(() => void startLesson(run, PLAYED_LESSON))
      await wait()
      await goBack()
      expect(getLessonStore(run).getState().isAtTitle).toBe(true)
      await press('ArrowRight')
      expect(getLessonStore(run).getState()).toMatchObject({ isAtTitle: false, index: 0 })
    },
  )

  test('a segment of the progress bar jumps to its step', async () => {
    await renderLesson()
    await click('Step 3')
    expect(readStep()).toBe('Step 3')
  })

  test('Next plays to the next step, a second click skips ahead to it, and Back jumps', async () => {
    const run = await renderLesson(PLAYED_LESSON)
    const look = () => [run.player.now, run.state.getState().playing]
    await click('Next')
    await click('Skip ahead')
    expect(look()).toEqual([millis(5), false])
    await click('Next')
    await playUntilPaused()
    expect(look()).toEqual([millis(10), false])
    await click('Back')
    expect(look()).toEqual([millis(5), false])
  })

  test.for([
    ['its button', () => click('Finish lesson')],
    ['a key', () => press('ArrowRight')],
  ] as const)('after %s has finished the lesson, Back returns to the last step', async ([, finish]) => {
    await renderLesson(PLAYED_LESSON, 2)
    await finish()
    expect(isDisabled('The end')).toBe(true)
    await click('Back')
    expect([readStep(), isDisabled('Finish lesson')]).toEqual(['Step 3', false])
  })

  test('the simulator’s shortcuts do not change a lesson’s run', async () => {
    const run = await renderLesson(PLAYED_LESSON, 1)
    await press('Home', 'x')
    expect([run.player.now, run.state.getState().tool]).toEqual([millis(5), 'select'])
  })

  test('where a question must be answered, neither a key nor the button reveals it', async () => {
    await renderLesson(LESSON, 2, { canSkipQuestions: false })
    await press('ArrowRight')
    expect(readToast()).toBe(ANSWER_REQUIRED_MESSAGE)
    await click('Check answer')
    expect(isAnswerShown()).toBe(false)
  })

  test.for([
    [2, true],
    [3, true],
    [2, false],
    [3, false],
  ] as const)(
    'a question at step 2 of %i stays open while it is simulated (skippable: %s)',
    async ([count, canSkipQuestions]) => {
      const steps = ['## A\n> at: 5 ms\n\nOne.', `## B\n> at: 9 ms\n\n${QUESTION}`, '## C\n\nTwo.']
      const run = await renderLesson(parse(...steps.slice(0, count)), 0, { canSkipQuestions })
      act(() => void jumpToStep(run, 1))
      expect(run.player.seekTarget).not.toBeNull()
      expect(isDisabled('Next')).toBe(true)
      // A key and a clicker do not go through the button.
      act(() => void revealAnswerOrAdvance(run))
      await click('Next')
      expect([readStep(), isAnswerShown()]).toEqual(['Step 2', false])
      expect(isDisabled(canSkipQuestions ? 'Show answer' : 'Check answer')).toBe(!canSkipQuestions)
    },
  )

  test('a step that is locked opens neither by its digit nor from the progress bar', async () => {
    await renderLesson(LESSON, 0, { lastUnlockedIndex: 1 })
    await press('3')
    expect([readStep(), readToast()]).toEqual(['Step 1', STEP_LOCKED_MESSAGE])
    expect([isDisabled('Step 2'), isDisabled('Step 3')]).toEqual([false, true])
    await press('2')
    expect(readStep()).toBe('Step 2')
  })
})
