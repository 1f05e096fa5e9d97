// @vitest-environment jsdom
import { render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { findLibraryEntry } from '#services/persistence/library.ts'
import { HandoutSheets } from './HandoutSheets.tsx'

vi.mock('./HandoutFigure.tsx', () => ({ HandoutFigure: () => <figure /> }))

test('a scenario without narration prints two figures and its description once', () => {
  const captured = {
    lesson: undefined,
    frozenRun: new Run(),
    hasLogs: true,
    electionForecasts: null,
    whatIfRun: null,
  }
  const { description = '', scenario } = findLibraryEntry('split-vote') ?? {}
  const steps = scenario?.steps.map((step) => ({ ...captured, step })) ?? []
  render(<HandoutSheets parts={[{ title: '', steps }]} fragment="#/" onFigureSettled={vi.fn()} />)
  expect(screen.getAllByRole('figure')).toHaveLength(2)
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    expect.stringContaining(description),
    '',
  ])
})
