import { act, cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { stubBrowserApis } from '#app/testing/browser-stubs.ts'
import { parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { foldLessonSyntax } from '#content/lessons/markdown/fold-lesson.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { Run } from '#engine/client/run/run.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { Slide } from './Slide.tsx'

stubBrowserApis()
afterEach(cleanup)

function renderSlide(title: string, text: string): void {
  const markdown = `---\ntitle: Numbers\n---\n## ${title}\n> focus: text\n\n${text}`
  const lesson = readLesson(parseMarkdownDocument(foldLessonSyntax(markdown)))
  const run = new Run()
  act(() => getLessonStore(run).setState({ lesson, index: 0 }))
  render(
    <RunContext value={run}>
      <Slide />
    </RunContext>,
  )
}

test.for(['2. Log replication', '- Elections', '``` Code'])('the title %j is shown as it is', (title) => {
  renderSlide(title, 'Text.')
  expect(screen.getByRole('heading').textContent).toBe(title)
})

test.for([
  ['Rules, continued:\n\n4. Commit\n5. Apply', [4, 5]],
  ['1. a\n1. b\n\n1. c', [1, 2, 3]],
  ['4.\u00a0a\n5.\u00a0b', [4, 5]],
  ['0) a\n1) b', [0, 1]],
  ['9. a\n   3. b\n   4. c\n10. d', [9, 3, 4, 10]],
] as const)('the items of %j have the numbers %j', ([text, numbers]) => {
  renderSlide('Rules', text)
  const shown = screen.getAllByRole('listitem').map(({ style }) => style.getPropertyValue('--number'))
  expect(shown).toEqual(numbers.map((number) => `"${number}"`))
})
