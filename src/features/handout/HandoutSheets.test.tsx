// @vitest-environment jsdom

import { render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { Run } from '#engine/client/run/run.ts'
import { findLibraryEntry } from '#services/persistence/library.ts'
import { HandoutSheets } from './HandoutSheets.tsx'

vi.mock('./HandoutFigure.tsx', () => ({ HandoutFigure: () => <figure /> }))

test('a scenario without narration prints two figures and its description once', () => {
  const { description, scenario } = findLibraryEntry('split-vote') ?? expect.fail()
  const lesson = toLesson(scenario)
  const captured = { lesson, frozenRun: new Run(), electionForecasts: null, whatIfRun: null }
  const steps = lesson.steps.map((step) => ({ ...captured, step }))
  render(<HandoutSheets lesson={lesson} steps={steps} fragment="#/" onFigureSettled={vi.fn()} />)
  expect(screen.getAllByRole('figure')).toHaveLength(2)
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    expect.stringContaining(description),
    '',
  ])
})
