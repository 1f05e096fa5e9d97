// @module-tag long/editor

// An edit changes only what was edited: each step of each ready lecture is reworded in turn.

import { assert, describe, expect, onTestFinished, test, vi } from 'vitest'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { includeSteps } from '#content/lessons/include.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { byTestSize, splitByTestSize } from '#core/base/testing/test-size.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { getLessonStore, goToAdjacentStep, startLesson } from '#services/lesson-player/lesson-state.ts'
import { encodeLessonLink } from '#services/lessons/lesson-links.ts'
import { updateStep } from '../model/edits.ts'

stubAnimationFrames()

const NEW_WORDS = {
  title: 'What I tell my class here',
  text: 'Watch the second server, and count its votes.',
}
/** A link is base64, which takes four characters for three bytes. */
const NEW_WORDS_LINK_LENGTH = ((NEW_WORDS.title + NEW_WORDS.text).length * 4) / 3
/** For the names of the fields, and for an `include` block of the step's own. */
const MAX_LINK_OVERHEAD = 40

function saveAndReopen(lesson: Lesson): Lesson {
  const parsed = parseLessonFile(formatLesson(lesson))
  assert(parsed.ok, JSON.stringify(parsed.ok || parsed))
  return parsed.lesson
}

/** Returns what plays when Next leads to the step at `index`: the run, from when and to where. `null` if nothing does. */
async function watchTransition(lesson: Lesson, index: number) {
  const run = new Run()
  const worker = new InProcessSimulationWorker()
  const runUntil = async (isDone: () => boolean) => {
    while (!isDone()) {
      runStubbedAnimationFrames()
      await new Promise((resolve) => setImmediate(resolve))
      await worker.respondToAll()
    }
  }
  let played: unknown = null
  vi.spyOn(run.player, 'playTo').mockImplementation(async (to, options) => {
    const { seed, servers, settings, initial, script } = run.state.getState().scenario
    played = { seed, servers, settings, initial, script, from: run.player.now, to, options }
  })
  run.player.start()
  run.start(() => worker)
  onTestFinished(() => run.close())
  const store = getLessonStore(run)
  void startLesson(run, lesson, index - 1)
  await runUntil(() => !store.getState().isSeeking)
  goToAdjacentStep(run, 1)
  await runUntil(() => !store.getState().isPlayingToStep && !store.getState().isSeeking)
  expect(store.getState().index).toBe(index)
  return played
}

const measureLink = async (lesson: Lesson) =>
  (await encodeLessonLink(formatLesson(lesson)))?.length ?? Infinity

describe.for(READY_LECTURES)('$id', (lecture) => {
  const copy = { ...lecture, steps: includeSteps(lecture) }
  const steps = lecture.steps.map(({ id }, index) => ({ id, index }))

  test.for(
    splitByTestSize(byTestSize({ full: steps.filter(({ index }) => index % 3 === 0), long: steps }), 10),
  )('rewording $id', { tags: 'sized' }, async ({ index }) => {
    const reworded = updateStep({ lesson: copy, index }, NEW_WORDS).lesson
    // Version 1.0 saved an edited step as a copy, with its run.
    const { origin: _, ...own } = reworded.steps[index] as LessonStep
    const lessons = [reworded, { ...copy, steps: copy.steps.with(index, own) }].map(saveAndReopen)
    for (const lesson of lessons) expect(lesson.steps[index]).toMatchObject(NEW_WORDS)
    for (const next of [index, index + 1].filter((i) => i > 0 && i < steps.length)) {
      const expected = await watchTransition(lecture, next)
      for (const lesson of lessons) expect(await watchTransition(lesson, next)).toEqual(expected)
    }
    expect((await measureLink(reworded)) - (await measureLink(copy))).toBeLessThan(
      NEW_WORDS_LINK_LENGTH + MAX_LINK_OVERHEAD,
    )
  })
})
