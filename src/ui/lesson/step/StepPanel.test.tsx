import { act, cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { listScenes } from '#content/lessons/lesson.ts'
import { parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { Run } from '#engine/client/run/run.ts'
import { getLessonStore, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { resolveLessonStep } from '#services/lessons/load-lesson.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import { RunContext } from '../../hooks/run-context.ts'
import { StepPanel } from './StepPanel.tsx'

Element.prototype.scrollIntoView = () => {}
afterEach(cleanup)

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
