import { expect, test } from 'vitest'
import { logIndex, term } from '#core/base/ids.ts'
import { Run } from '#engine/client/run/run.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { getClusterQuestionsStore, getExpandedQuestion, submitClusterQuestion } from './ask-store.ts'

test('the answer about a previously selected entry is discarded', async () => {
  const [run, port] = [new Run(), new InProcessSimulationWorker()]
  run.player.pause()
  run.start(() => port)
  await port.respondToAll()
  const resolvers: ((response: never) => void)[] = []
  run.request = () => new Promise<never>((resolve) => resolvers.push(resolve))
  const ask = (index: number) => submitClusterQuestion(run, 'loss', { index: logIndex(index), term: term(1) })

  const first = ask(1)
  await expect.poll(() => resolvers).toHaveLength(1)
  const second = ask(2)
  await expect.poll(() => resolvers).toHaveLength(2)

  resolvers[0]?.('about entry 1' as never)
  await first
  expect(getClusterQuestionsStore(run).getState().answer).toBeNull()
  resolvers[1]?.('about entry 2' as never)
  await second
  expect(getClusterQuestionsStore(run).getState().answer).toBe('about entry 2')
})

test('an answer does not stay on for the next step, whose question it could give away', () => {
  const run = new Run()
  getClusterQuestionsStore(run).setState({ topic: 'loss' })
  expect(getExpandedQuestion(run)).toBe('loss')
  getLessonStore(run).setState({ index: 1 })
  expect(getExpandedQuestion(run)).toBeNull()
})
