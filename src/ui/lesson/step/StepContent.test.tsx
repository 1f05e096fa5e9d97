import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Question, ScenarioStep } from '#core/scenario/step.ts'
import { Run } from '#engine/client/run/run.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { pointedServerStore } from '../../pictures/common/use-subject.ts'
import { StepContent } from './StepContent.tsx'

afterEach(cleanup)

const PREDICTION: Question = { kind: 'number', text: 'How many?', right: 3, reply: 'Three.' }

const step = (text: string, question: Question | null = null): ScenarioStep => ({
  at: millis(1),
  skip: null,
  text,
  targets: [],
  shows: [],
  question,
  notes: '',
})

/** Renders a lesson that is playing from its first step to its second. Returns a function that makes it arrive. */
function renderTransition(...steps: ScenarioStep[]) {
  const run = new Run({ ...DEFAULT_SCENARIO, steps })
  const store = getLessonStore(run)
  store.setState({ index: 1, isPlayingToStep: true })
  const { container } = render(
    <RunContext value={run}>
      <StepContent />
    </RunContext>,
  )
  return { container, arrive: () => act(() => store.setState({ isPlayingToStep: false })) }
}

test('a step shows its text on the way, and its question only on arrival', () => {
  const { container, arrive } = renderTransition(step('Before'), step('After', PREDICTION))
  const text = screen.getByText('After')
  expect(container.textContent).toBe('After')
  arrive()
  expect(screen.getByRole('heading').textContent).toBe(PREDICTION.text)
  // A live region would read out a new element again.
  expect(screen.getByText('After')).toBe(text)
})

test('an answered question does not return while the next step plays', () => {
  const { container } = renderTransition(step('Before', PREDICTION), step('Outcome'))
  expect(container.textContent).toBe('Outcome')
})

test('on the way to a step without text, the text before it stays, without its question', () => {
  const { container } = renderTransition(step('Before', PREDICTION), step(''))
  expect(container.textContent).toBe('Before')
})

test('a term is underlined only in the first step that uses it', () => {
  renderTransition(step('A leader'), step('The leader has a log'))
  const isFamiliar = (name: string) => screen.getByRole('button', { name }).hasAttribute('data-familiar')
  expect([isFamiliar('leader'), isFamiliar('log')]).toEqual([true, false])
})

test('pointing at the name of a server highlights it until the text is gone', () => {
  renderTransition(step('Before'), step('S1 asks **S3**'))
  fireEvent.pointerEnter(screen.getByText('S3'))
  expect(pointedServerStore.getState().server).toBe(3)
  cleanup()
  expect(pointedServerStore.getState().server).toBeNull()
})
