import { fireEvent, render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { LinkIntroductionFields } from './LinkIntroductionFields.tsx'

test('each field changes only its own part of the introduction', () => {
  const draft = { title: 'a', note: 'b', opening: 'leadIn' } as const
  const onChange = vi.fn()
  render(<LinkIntroductionFields defaultTitle="" draft={draft} onChange={onChange} />)
  for (const name of ['Title', 'Note'])
    fireEvent.input(screen.getByLabelText(name), { target: { value: 'c' } })
  expect(onChange.mock.calls.flat()).toEqual([
    { ...draft, title: 'c' },
    { ...draft, note: 'c' },
  ])
})
