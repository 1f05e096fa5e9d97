import { cleanup, render, screen, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { type ReactNode, useState } from 'react'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { DialogFrame } from '../DialogFrame.tsx'
import { RunContext } from '../hooks/run-context.ts'
import { DropdownMenu } from './DropdownMenu.tsx'
import { MenuPopup } from './MenuPopup.tsx'
import type { MenuItems } from './menu-item.ts'

const onSelect = vi.fn()
const action = (label: string) => ({ kind: 'action', label, onSelect: () => onSelect(label) }) as const
const ITEMS: MenuItems = [
  { ...action('Restart'), disabled: true },
  action('Crash'),
  false,
  { kind: 'submenu', label: 'Transfer', items: [action('S1'), action('S2')] },
  action('Pause'),
]

const run = new Run()
const wrapper = ({ children }: { children: ReactNode }) => <RunContext value={run}>{children}</RunContext>
const MoreMenu = ({ items = ITEMS }) => (
  <DropdownMenu trigger={<button type="button">More</button>} items={items} />
)

/** Renders a view with one button, and returns that button with the focus on it. */
function renderTrigger(view = <MoreMenu />): HTMLElement {
  render(view, { wrapper, reactStrictMode: true })
  const trigger = screen.getByRole('button')
  trigger.focus()
  return trigger
}

const expectFocus = (role: string, name: string) =>
  waitFor(() => expect(document.activeElement).toBe(screen.getByRole(role, { name })))
const expectClosed = () => waitFor(() => expect(screen.queryAllByRole('menu')).toEqual([]))

afterEach(() => {
  cleanup()
  onSelect.mockClear()
})

test.for(['[MouseLeft]', '[TouchA]'])(
  '%s opens a menu named after its button, and closes it again',
  async (keys) => {
    const trigger = renderTrigger()
    await userEvent.pointer({ keys, target: trigger })
    await expectFocus('menu', 'More')
    expect(screen.getByRole('button', { expanded: true })).toBe(trigger)
    await userEvent.pointer({ keys, target: trigger })
    await expectClosed()
    expect(screen.getByRole('button', { expanded: false })).toBe(trigger)
  },
)

test.for([
  ['[Enter]', 'Crash'],
  ['[Space]', 'Crash'],
  ['[ArrowDown]', 'Crash'],
  ['[ArrowUp]', 'Pause'],
] as const)('%s opens the menu at %s, and Escape returns the focus', async ([key, item]) => {
  renderTrigger()
  await userEvent.keyboard(key)
  await expectFocus('menuitem', item)
  await userEvent.keyboard('[Escape]')
  await expectClosed()
  await expectFocus('button', 'More')
  expect(onSelect).not.toHaveBeenCalled()
})

describe('in an open menu', { tags: 'slow' }, () => {
  beforeEach(async () => {
    renderTrigger()
    await userEvent.keyboard('[Enter]')
    await expectFocus('menuitem', 'Crash')
  })

  test('typing finds an item, and Enter chooses it', async () => {
    await userEvent.keyboard('p')
    await expectFocus('menuitem', 'Pause')
    await userEvent.keyboard('[Enter]')
    await expectClosed()
    expect(onSelect.mock.calls).toEqual([['Pause']])
  })

  test('Tab closes it', async () => {
    await userEvent.tab()
    await expectClosed()
  })

  test('choosing from a submenu closes both menus', async () => {
    await userEvent.keyboard('[ArrowDown][ArrowRight]')
    await expectFocus('menuitem', 'S1')
    await userEvent.keyboard('[ArrowDown][Enter]')
    await expectClosed()
    await expectFocus('button', 'More')
    expect(onSelect.mock.calls).toEqual([['S2']])
  })

  test('no key reaches the shortcuts, and Escape closes one level at a time', async () => {
    const unhandledKeys: string[] = []
    const record = ({ key, defaultPrevented }: KeyboardEvent) => defaultPrevented || unhandledKeys.push(key)
    addEventListener('keydown', record)
    onTestFinished(() => removeEventListener('keydown', record))
    await userEvent.keyboard('x[Delete][ArrowDown][ArrowRight]')
    await expectFocus('menuitem', 'S1')
    await userEvent.keyboard('x[Delete][Escape]')
    await expectFocus('menuitem', 'Transfer')
    await userEvent.keyboard('[Escape]')
    await expectClosed()
    expect(unhandledKeys).toEqual([])
  })
})

test.for([true, false])('an open menu stops time if it acts on the cluster (%s)', async (actsOnCluster) => {
  const trigger = <button type="button">More</button>
  await userEvent.click(renderTrigger(<DropdownMenu {...{ trigger, actsOnCluster }} items={ITEMS} />))
  expect(run.state.getState().isFrozen).toBe(actsOnCluster)
  cleanup()
  expect(run.state.getState().isFrozen).toBe(false)
})

function HelpMenu() {
  const [hasDialog, setHasDialog] = useState(false)
  return (
    <>
      <MoreMenu items={[{ kind: 'action', label: 'Help…', onSelect: () => setHasDialog(true) }]} />
      {hasDialog && (
        <DialogFrame title="Help" shape="small">
          Text
        </DialogFrame>
      )}
    </>
  )
}

test('a dialog that an item opens gets the focus', async () => {
  await userEvent.click(renderTrigger(<HelpMenu />))
  await userEvent.click(await screen.findByRole('menuitem'))
  await expectClosed()
  await expectFocus('dialog', 'Help')
})

test('a checkbox can keep the menu open, and a radio button closes it', async () => {
  const items: MenuItems = [
    { ...action('Cut'), kind: 'checkbox', checked: true, keepsMenuOpen: true },
    {
      kind: 'radioGroup',
      options: [
        { ...action('Slow'), checked: false },
        { ...action('Fast'), checked: true },
      ],
    },
  ]
  await userEvent.click(renderTrigger(<MoreMenu items={items} />))
  await userEvent.click(await screen.findByRole('menuitemcheckbox', { checked: true }))
  await userEvent.click(screen.getByRole('menuitemradio', { checked: false }))
  await expectClosed()
  expect(onSelect.mock.calls).toEqual([['Cut'], ['Slow']])
})

test('the popup needs no button, and takes a point as its anchor', async () => {
  const onClose = vi.fn()
  const point = { getBoundingClientRect: () => new DOMRect(40, 30) }
  render(
    <>
      <h1 id="server">S3</h1>
      <MenuPopup
        items={ITEMS}
        anchor={point}
        side="bottom"
        align="start"
        labelledBy="server"
        initialFocus="menu"
        onClose={onClose}
      />
    </>,
    { wrapper, reactStrictMode: true },
  )
  await expectFocus('menu', 'S3')
  await userEvent.click(document.body)
  await waitFor(() => expect(onClose).toHaveBeenCalledOnce())
})
