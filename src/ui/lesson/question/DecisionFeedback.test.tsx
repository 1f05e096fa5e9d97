import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { useState } from 'react'
import { afterEach, expect, test, vi } from 'vitest'
import { APPEND_ANSWERS, VOTE_ANSWERS } from '#analysis/decisions/answers.ts'
import { findLesson } from '#content/built-in/find-lesson.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { getOmittedDetails } from '#services/lesson-player/current-step.ts'
import {
  endDetour,
  getCurrentStep,
  getLessonStore,
  goToAdjacentStep,
  isAtStep,
  jumpToStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'
import { submitAnswer } from '#services/lesson-player/questions.ts'
import type { LessonAnswers } from '#services/lessons/grading.ts'
import { resolveLessonStep } from '#services/lessons/load-lesson.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { DecisionFeedback } from './DecisionFeedback.tsx'
import { useLessonAnswers } from './lesson-answers.ts'

vi.spyOn(await import('./Feedback.tsx'), 'Feedback').mockReturnValue(<span />)

Element.prototype.scrollIntoView = () => {}
stubAnimationFrames()
let run: Run
afterEach(() => {
  cleanup()
  run.close()
})

const getLessonState = () => getLessonStore(run).getState()

function ScoredDecision({ onAnswer }: { onAnswer: (chosen: readonly number[]) => void }) {
  const [answers, setAnswers] = useState<LessonAnswers>({})
  useLessonAnswers(answers, (id, chosen) => {
    setAnswers({ [id]: chosen })
    onAnswer(chosen)
  })
  const question = useLessonState((state) =>
    state.isAnswerRevealed ? getCurrentStep(state)?.question : null,
  )
  return question?.kind === 'decide' && <DecisionFeedback question={question} />
}

async function renderDecision(lesson: Lesson, stepId: string) {
  const port = new InProcessSimulationWorker()
  run = new Run()
  run.player.pause()
  run.state.setState({ autoRate: 4 })
  const { stepNumber } = resolveLessonStep(lesson, { stepNumber: 1, stepId })
  void startLesson(run, lesson, stepNumber - 1)
  run.player.start()
  run.start(() => port)
  const onAnswer = vi.fn()
  render(
    <RunContext value={run}>
      <ScoredDecision onAnswer={onAnswer} />
    </RunContext>,
  )
  /** Does something, and lets playback run until it pauses. */
  const perform = (action: () => unknown) =>
    act(async () => {
      action()
      for (let idle = 0; idle < 10; idle = run.state.getState().playing ? 0 : idle + 1) {
        runStubbedAnimationFrames()
        await port.respondToAll()
      }
    })
  await perform(() => {})
  return {
    onAnswer,
    perform,
    answer: (chosen: number) => perform(() => submitAnswer(run, [chosen])),
    click: (name: RegExp) => perform(() => fireEvent.click(screen.getByRole('button', { name }))),
  }
}

const GRADED_VOTE = `---
title: Example
---
\`\`\`scenario
script:
  - 1 ms: time-out S1
\`\`\`

## Vote {#vote}
> be: S2
> decide: vote

S1 asks.

### Well?`

test('a wrong decision can be tried again, but the first answer is the one that is kept', async () => {
  const lesson = readLesson(parseMarkdownDocument(GRADED_VOTE))
  const { answer, click, perform, onAnswer } = await renderDecision(lesson, 'vote')
  await answer(VOTE_ANSWERS.refuse)
  await click(/Try again/)
  expect(getLessonState()).toMatchObject({ isAnswerRevealed: false, chosenAnswers: [] })
  expect(isAtStep(run, getLessonState())).toBe(true)
  await answer(VOTE_ANSWERS.grant)
  expect(screen.queryByRole('button')).toBeNull()
  expect(screen.queryByText(sourceText('firstAnswerCounts'))).not.toBeNull()
  expect(onAnswer.mock.calls).toEqual([[[VOTE_ANSWERS.refuse]]])
  await perform(() => jumpToStep(run, 0))
  expect(getLessonState().chosenAnswers).toEqual([VOTE_ANSWERS.refuse])
})

test('the introduction shows the harm of a bug on its own cluster, and still omits names', async () => {
  const { answer, click, perform } = await renderDecision(
    findLesson('raft-in-ten-minutes') ?? expect.fail(),
    'check',
  )
  await answer(APPEND_ANSWERS.accept)
  await click(/^See it fail/)
  await perform(() => goToAdjacentStep(run, 1))
  expect(getCurrentStep(getLessonState())?.text.replaceAll('**', '')).toBe(
    sourceText('wrongAnswerConflict', { server: 'S1', ownCommand: 'x←8', command: 'x←9' }),
  )
  expect(run.state.getState().frame?.servers.map(({ commitIndex }) => commitIndex)).toEqual([2, 2, 2])
  expect(getOmittedDetails(getLessonState())).toContain('names')
})

test('the way back from the harm reopens the user’s own scenario, at its question', async () => {
  const { steps } = findLesson('raft-in-ten-minutes') ?? expect.fail()
  const { scene, ...step } = steps.find(({ id }) => id === 'check') ?? expect.fail()
  const scenario = { ...(scene ?? expect.fail()), name: 'Mine', steps: [step] }
  const { answer, click, perform } = await renderDecision(toLesson(scenario), 'check')
  await answer(APPEND_ANSWERS.accept)
  await click(/^See it fail/)
  expect(run.state.getState().scenario.name).not.toBe('Mine')
  await perform(() => endDetour(run))
  expect(run.state.getState().scenario).toMatchObject({ name: 'Mine', settings: scenario.settings })
  expect(getLessonState()).toMatchObject({ index: 0, chosenAnswers: [APPEND_ANSWERS.accept] })
})
