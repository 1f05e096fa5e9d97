import { cleanup, render } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { KeyboardShortcuts } from './KeyboardShortcuts.tsx'

afterEach(cleanup)

test('shortcuts are listed in order, as alternatives or as a range', async () => {
  const table = await import('#ui/components/extensions/command-table.ts')
  const { id, group = expect.unreachable() } =
    table.listUiCommands().find((command) => command.group) ?? expect.unreachable()
  vi.spyOn(table, 'listUiCommands').mockReturnValue([
    { id, group, label: 'Range', order: 2, keys: ['1', '2', '3', '4'] },
    { id, group, label: 'Alternatives', order: 1, keys: ['5', '6', '7'] },
    { id, group, label: 'Replaced', order: 3, keys: ['8'], helpKeys: ['9'] },
    { id, group, label: 'No keys' },
    { id, label: 'No group', keys: ['0'] },
  ])
  const { container } = render(<KeyboardShortcuts />)
  const shortcuts = [...container.querySelectorAll('dt')].map(({ textContent }) => textContent)
  expect(shortcuts).toEqual(['5or6or7', '1to4', '9'])
})
