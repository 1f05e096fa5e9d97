import { Tabs as BaseTabs } from '@base-ui/react/tabs'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import './tabs.css'

/** One tab in a `Tabs` list. */
export interface TabDefinition<Id extends string> {
  readonly id: Id
  readonly label: string
  /** Adds a warning badge with this text as its tooltip. */
  readonly warning?: string | undefined
}

interface TabsProps<Id extends string> {
  /** The accessible name of the tab list. */
  readonly name: string
  readonly tabs: readonly TabDefinition<Id>[]
  /** The ID of the selected tab. */
  readonly open: Id
  readonly onOpen: (id: Id) => void
  /** The content of the open tab. */
  readonly children: ReactNode
}

/** A tab list and the open panel, laid out as two children of the parent element. Arrow keys switch tabs. */
export function Tabs<Id extends string>({ name, tabs, open, onOpen, children }: TabsProps<Id>) {
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => reveal(list.current, tabId(open)), [open])
  return (
    <BaseTabs.Root className="tabs-root" value={open} onValueChange={(id: Id) => onOpen(id)}>
      <BaseTabs.List ref={list} className="tabs" aria-label={name} activateOnFocus>
        {tabs.map(({ id, label, warning }) => (
          <BaseTabs.Tab key={id} id={tabId(id)} value={id} className="tabs-tab">
            {label}
            {warning !== undefined && (
              <span className="tabs-alert" title={warning}>
                <span aria-hidden="true">!</span>
                <span className="visually-hidden">{warning}</span>
              </span>
            )}
          </BaseTabs.Tab>
        ))}
      </BaseTabs.List>
      {/* The panel has no `tabIndex`, so that the Tab key goes straight to the controls inside it. */}
      <BaseTabs.Panel key={open} value={open} className="tabs-panel" tabIndex={undefined}>
        {children}
      </BaseTabs.Panel>
    </BaseTabs.Root>
  )
}

const tabId = (id: string): string => `tab-${id}`

/** How much of the list to show on each side of a tab that is scrolled into view. */
const SCROLL_MARGIN_PX = 24

/** Scrolls the tab list horizontally to reveal a tab. Unlike `scrollIntoView`, this never scrolls the page. */
function reveal(list: HTMLElement | null, id: string): void {
  const tab = document.getElementById(id)
  if (list === null || tab === null) return
  const left = tab.offsetLeft - SCROLL_MARGIN_PX
  const right = tab.offsetLeft + tab.offsetWidth + SCROLL_MARGIN_PX
  if (left < list.scrollLeft) list.scrollLeft = left
  else if (right > list.scrollLeft + list.clientWidth) list.scrollLeft = right - list.clientWidth
}
