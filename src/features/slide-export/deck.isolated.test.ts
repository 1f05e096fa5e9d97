import { afterAll, describe, expect, test, vi } from 'vitest'
import { WorkerStub } from '#app/testing/worker-stub.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { freezeSlide } from '#services/lesson-player/freeze-slide.ts'
import { startRunToFreeze } from '#services/lesson-player/frozen-run.ts'
import { getLessonStore, isAtStep } from '#services/lesson-player/lesson-state.ts'
import { listDeckSlides, loadDeck, withRecapStep } from './deck.ts'
import { SAMPLE_LESSON_TEXT } from './testing/sample-lesson.ts'

function parse(text: string): Lesson {
  const parsed = parseLessonFile(text)
  return parsed.ok ? parsed.lesson : expect.fail(JSON.stringify(parsed))
}

const lesson = parse(SAMPLE_LESSON_TEXT)

test('a question and its answer are two slides, and any other step is one', () => {
  const slides = listDeckSlides(lesson).map(({ index, kind }) => `${lesson.steps[index]?.id} ${kind}`)
  const questions = ['choice', 'what-if', 'winners', 'vote', 'goal']
  expect(slides).toEqual([
    'agenda plain',
    ...questions.flatMap((id) => [`${id} question`, `${id} answer`]),
    'named plain',
  ])
})

test('the recap is the last slide, unless the lesson ends with text of its own', () => {
  const recap = ['One.', 'Two.']
  expect(withRecapStep({ ...lesson, recap }).steps.at(-1)).toMatchObject({
    text: '- One.\n- Two.',
    section: 'Runs',
  })
  expect(withRecapStep({ ...lesson, recap, steps: lesson.steps.slice(0, 1) }).steps).toHaveLength(1)
  expect(withRecapStep(lesson)).toBe(lesson)
})

test('an address without a lesson gives a message', async () => {
  expect(await loadDeck('#/scenario/no-such-scenario', new Run())).toBeTypeOf('string')
})

describe('the run of a slide', () => {
  stubAnimationFrames()
  vi.stubGlobal('Worker', WorkerStub)
  const simulator = startRunToFreeze()
  afterAll(() => simulator.close())

  /** Freezes a step's question and then its answer. */
  async function freezeBoth(id: string) {
    const index = lesson.steps.findIndex((step) => step.id === id)
    const read = async (kind: 'question' | 'answer') => {
      const run = await freezeSlide(simulator, lesson, { index, kind })
      const { frame, scenario } = run.state.getState()
      const state = getLessonStore(run).getState()
      expect(state.isAnswerRevealed).toBe(kind === 'answer')
      const servers = frame?.servers ?? []
      const leaders = servers.filter((it) => it.state === 'up' && it.role === 'leader').map((it) => it.id)
      return { ...state, servers, leaders, script: scenario.script, isAtStep: isAtStep(run, state) }
    }
    return [await read('question'), await read('answer')] as const
  }

  test('shows the outcome of a what-if only in its answer, and leaves the next step alone', async () => {
    const [question, answer] = await freezeBoth('what-if')
    expect(question.leaders).toEqual([1])
    expect(answer.servers[0]?.state).toBe('down')
    expect(answer.leaders).toHaveLength(1)
    expect((await freezeBoth('winners'))[0].leaders).toEqual([1])
  })

  test('knows who can win only in the answer', async () => {
    const [question, answer] = await freezeBoth('winners')
    expect(question.electionForecasts).toBeNull()
    expect(answer.electionForecasts?.map(({ server }) => server)).toEqual([1, 2, 3])
  })

  test('plays a decision only in the answer', async () => {
    const [question, answer] = await freezeBoth('vote')
    expect(question).toMatchObject({ isAtStep: true, servers: [{}, {}, { votedFor: null }] })
    expect(answer).toMatchObject({ isAtStep: true, servers: [{}, {}, { votedFor: 2 }] })
  })

  test('has a goal’s solution only in the answer', async () => {
    const [question, answer] = await freezeBoth('goal')
    expect(question).toMatchObject({ isAtStep: true, leaders: [], script: [] })
    expect(answer).toMatchObject({ isAtStep: true, leaders: [1, 2] })
  })
})
