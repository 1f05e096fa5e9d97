import { fireEvent, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { renderControls } from '#app/testing/render-controls.tsx'
import { ELECT_S1, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { NO_INTRODUCTION } from '#services/sharing/share.ts'
import { LinkIntroductionFields } from './LinkIntroductionFields.tsx'

test('each field changes only its own part of the introduction', async () => {
  const draft = { ...NO_INTRODUCTION, title: 'a', note: 'b', hasLeadIn: false }
  const onChange = vi.fn()
  await renderControls(
    <LinkIntroductionFields defaultTitle="" draft={draft} onChange={onChange} />,
    25,
    shortRun({}, ELECT_S1),
  )
  for (const name of ['Title', 'Note'])
    fireEvent.input(screen.getByLabelText(name), { target: { value: 'c' } })
  fireEvent.click(screen.getByLabelText(/election/))
  expect(onChange.mock.calls.flat()).toEqual([
    { ...draft, title: 'c' },
    { ...draft, note: 'c' },
    { ...draft, hasLeadIn: true },
  ])
})

test('the start of a run can have no lead-in', async () => {
  await renderControls(
    <LinkIntroductionFields defaultTitle="" draft={NO_INTRODUCTION} onChange={vi.fn()} />,
    0,
  )
  expect(screen.getByLabelText(/^Start/)).toHaveProperty('disabled', true)
})
