import { render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { LogDiagramExport } from './LogDiagramExport.tsx'

test('the image cannot be saved before it is ready', () => {
  vi.stubGlobal('fetch', () => new Promise(() => undefined))
  render(<LogDiagramExport analysis={null} />)
  const saveButtons = screen.getAllByRole('button', { name: /^Save/ })
  expect(saveButtons.map(({ ariaDisabled }) => ariaDisabled)).toEqual(['true', 'true'])
})
