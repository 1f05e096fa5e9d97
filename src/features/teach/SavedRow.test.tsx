import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { SavedRow } from './SavedRow.tsx'

afterEach(cleanup)

test('a deleted row loses its links, and the same button then restores it', () => {
  const calls: string[] = []
  const handlers = { onDelete: () => calls.push('delete'), onRestore: () => calls.push('restore') }
  const row = (isDeleted: boolean) => (
    <SavedRow title="Votes" fragment="#votes" details="" isDeleted={isDeleted} {...handlers}>
      <a href="#edit">Edit</a>
    </SavedRow>
  )
  const { container, rerender } = render(row(false))
  const button = screen.getByLabelText(/^Delete/)
  expect(container.querySelectorAll('a')).toHaveLength(2)
  fireEvent.click(button)
  rerender(row(true))
  expect(container.querySelectorAll('a')).toHaveLength(0)
  fireEvent.click(button)
  expect(calls).toEqual(['delete', 'restore'])
})
