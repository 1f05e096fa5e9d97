import { act, cleanup, render, renderHook, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { BLANK_LESSON, BLANK_STEP } from '#content/lessons/lesson.ts'
import { millis } from '#core/base/ids.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import {
  addLesson,
  findSavedLesson,
  savedLessonStore,
  updateLesson,
} from '#services/lessons/saved-lessons.ts'
import { recordSavedPage, setPageAddress } from '#services/sharing/hosted-pages.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { useElectionForecasts } from '#ui/components/hooks/use-election-forecasts.ts'
import { SpeakerNotes } from './SpeakerNotes.tsx'

afterEach(() => {
  cleanup()
  localStorage.clear()
})

test('the presenter is told that the web page is outdated only if it is', { tags: 'slow' }, async () => {
  const text = '---\ntitle: A\n---\n\n## a\n'
  const savedId = addLesson(text)
  const lesson = { ...BLANK_LESSON, savedId, steps: [{ ...BLANK_STEP, id: 'a' }] }
  recordSavedPage(savedId, { text, steps: lesson.steps, hasNotes: false })
  setPageAddress(savedId, 'https://example.edu/a.html')
  await waitFor(() => expect(savedLessonStore.getState().unsaved).toEqual([]))
  // The speaker window starts without the saved lessons.
  savedLessonStore.setState({ all: null })
  const run = new Run()
  getLessonStore(run).setState({ lesson, index: 0 })
  render(
    <RunContext value={run}>
      <SpeakerNotes isSuspended={false} hasDialog />
    </RunContext>,
  )
  const findWarning = () => screen.queryByText(sourceText('hostedPageChanged'))
  expect(findWarning()).toBeNull()
  await waitFor(() => expect(findSavedLesson(savedId)).toBeDefined())
  expect(findWarning()).toBeNull()
  act(() => updateLesson(savedId, `${text}\n## b\n`))
  expect(findWarning()).not.toBeNull()
})

test('the election forecasts of one step are not shown for another step of the same scenario', async () => {
  const run = new Run()
  vi.spyOn(run, 'request').mockResolvedValue({ electionForecasts: [] })
  const { result, rerender } = renderHook((at) => useElectionForecasts({ ...BLANK_STEP, at }), {
    initialProps: millis(100),
    wrapper: ({ children }) => <RunContext value={run}>{children}</RunContext>,
  })
  await waitFor(() => expect(result.current).toEqual([]))
  rerender(millis(200))
  expect(result.current).toBeNull()
  await waitFor(() => expect(result.current).toEqual([]))
})
