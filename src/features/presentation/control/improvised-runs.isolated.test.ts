import { assert, beforeEach, expect, onTestFinished, test } from 'vitest'
import type { Lesson } from '#content/lessons/lesson.ts'
import { serverId } from '#core/base/ids.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { addIntervention, redoEdit } from '#services/actions/edit.ts'
import { createLessonRun } from '#services/lesson-player/detour.ts'
import { keepImprovisedRuns } from '#services/lesson-player/improvised-runs.ts'
import { jumpToStep, startLesson } from '#services/lesson-player/lesson-state.ts'
import { loadLesson } from '#services/lessons/load-lesson.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { scenarioRepository } from '#services/persistence/scenario-repository.ts'
import { startPresenting } from '#services/ui-state/ui-store.ts'
import { returnToPresentation } from './navigation.ts'

stubAnimationFrames()

beforeEach(async () => {
  for (const { id } of (await scenarioRepository.all()).records) await scenarioRepository.remove(id)
})

async function present(change: Partial<Lesson>) {
  const loaded = await loadLesson('two-leaders')
  assert(typeof loaded !== 'string')
  const steps = loaded.steps.filter(({ scene, question }) => scene && !question)
  const lesson = {
    ...loaded,
    steps: steps.map((step, i) => ({ ...step, title: `Slide ${i + 1}` })),
    ...change,
  }
  startPresenting()
  const run = createLessonRun(lesson)
  onTestFinished(() => run.close())
  keepImprovisedRuns(run)
  run.start(createDirectPort)
  await startLesson(run, lesson, 1)
  const settle = async () => {
    await run.player.settled()
    await finishPendingWork()
  }
  const crash = async (server: number) => {
    addIntervention(run, { kind: 'Crash', server: serverId(server) })
    await settle()
    return run.state.getState().scenario.script
  }
  return { run, crash, settle }
}

async function listKept() {
  return (await scenarioRepository.all()).records.map(({ journal, view, name, left }) => {
    const parsed = parseEditJournal(journal, view)
    assert(parsed.ok)
    expect([parsed.edits.scenario.name, left]).toEqual([name, true])
    return { name, script: parsed.edits.scenario.script, at: view.at }
  })
}

test('each run that is improvised on a slide is kept at once, and finally where the presenter left it', async () => {
  const { run, crash, settle } = await present({ title: 'Week 3' })
  await crash(1)
  const first = { name: 'Week 3 · Slide 2', script: await crash(2) }
  expect(await listKept()).toMatchObject([first])
  const editedAt = run.player.now
  run.player.tick(2000)
  await settle()
  const leftAt = Math.floor(run.player.now)
  expect(leftAt).toBeGreaterThan(editedAt)
  returnToPresentation(run)
  await settle()
  expect(await listKept()).toEqual([{ ...first, at: leftAt }])

  await jumpToStep(run, 0)
  const second = { name: 'Week 3 · Slide 1', script: await crash(3) }
  await jumpToStep(run, 1)
  await settle()
  expect(await listKept()).toMatchObject([second, first])
})

test('a long title leaves room for the slide’s', async () => {
  const { crash } = await present({ title: 'a'.repeat(80) })
  await crash(1)
  expect(await listKept()).toMatchObject([{ name: `${'a'.repeat(69)}… · Slide 2` }])
})

test('Redo after going back continues the same run', async () => {
  const { run, crash, settle } = await present({})
  const script = await crash(1)
  for (const act of [returnToPresentation, redoEdit, returnToPresentation]) {
    act(run)
    await settle()
  }
  expect(await listKept()).toMatchObject([{ script }])
})

test('a run on a scenario’s own slide is kept at once too, since a reload forgets the slide', async () => {
  const script = await (await present({ id: '' })).crash(1)
  expect(await listKept()).toMatchObject([{ script }])
})
