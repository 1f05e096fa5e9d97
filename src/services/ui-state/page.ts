import { useStore } from 'zustand'
import type { Micros } from '../../core/base/ids.ts'
import type { Scenario, View } from '../../core/scenario/scenario.ts'
import type { Intervention } from '../../core/simulation/script.ts'
import { createState } from '../../engine/client/run/create-state.ts'
import type { Edits } from '../../engine/client/run/edits.ts'
import { reloadPage } from './reload.ts'

/** A sentence shown for a while, with at most one thing to do about it. */
export interface Notice {
  readonly text: string
  readonly tone: 'plain' | 'bad'
  readonly action: { readonly label: string; readonly run: () => void } | null
}

export type Panel = 'trace' | 'happened' | 'next' | 'ask' | 'server' | 'message' | 'clients' | 'safety'
export type Dialog =
  'ask' | 'scenarios' | 'settings' | 'rules' | 'share' | 'picture' | 'join' | 'keys' | 'find' | 'stops' | null

/** What is tried in a second run beside the viewer's cluster. */
export interface WhatIf {
  /** Done to it at the moment on the screen. */
  readonly act?: Intervention
  /** The other run's scenario; if none is given, it begins as the viewer's. */
  readonly scenario?: Scenario
  /** What it shows; without a title, what is changed is asked. */
  readonly title?: string
  /** Both play on from there at once. */
  readonly plays?: boolean
  /** Both play up to here by themselves. */
  readonly until?: Micros
  /** After a reload: what had been done there by then. */
  readonly before?: WhatIfBefore
}

export interface WhatIfBefore {
  /** The other run's scenario as it was opened, in one line. */
  readonly opened: string
  readonly edits: Edits
  /** The moment from which something was tried. */
  readonly begun: View
}

/** What is open on the page, whichever run it shows. */
export interface PageState {
  readonly panel: Panel
  readonly presenting: boolean
  /** Before an audience: the screen is black. */
  readonly blank: boolean
  readonly dialog: Dialog
  readonly whatIf: WhatIf | null
  readonly notice: Notice | null
}

export const page = createState<PageState>({
  panel: 'happened',
  presenting: false,
  blank: false,
  dialog: null,
  whatIf: null,
  notice: null,
})

export function usePage<T>(selector: (state: PageState) => T): T {
  return useStore(page, selector)
}

export function say(text: string, tone: Notice['tone'] = 'plain', action: Notice['action'] = null): void {
  page.setState({ notice: { text, tone, action } })
}

/** A part of the page that is loaded only when wanted did not come: a bad network, or a new version in its place. */
export function sayMissing(): void {
  say('A part of this page could not be loaded. Check the connection, then reload the page.', 'bad', {
    label: 'Reload',
    run: reloadPage,
  })
}
