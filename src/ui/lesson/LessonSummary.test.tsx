import { act, render } from '@testing-library/react'
import { expect, test } from 'vitest'
import { parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { RunContext } from '../components/hooks/run-context.ts'
import { LessonSummary } from './LessonSummary.tsx'

test('a lesson that is done does not ask to be completed, even if its questions are new', () => {
  const lesson = readLesson(
    parseMarkdownDocument('---\ntitle: Example\n---\n## Count\n> answer: 3\n\nHow many?'),
  )
  const { container } = render(
    <RunContext value={new Run(DEFAULT_SCENARIO)}>
      <LessonSummary lesson={lesson} answers={{ earlierQuestion: [3] }} onRetry={() => {}} />
    </RunContext>,
  )
  expect(container.textContent).toContain(sourceText('lessonIncomplete'))
  act(() => markCourseItemDone(lesson.id))
  expect(container.textContent).not.toContain(sourceText('lessonIncomplete'))
})
