// The "Only S2" toggle, which narrows the event list and the timeline to the selected server. There is one on/off
// state for the whole page. While it is on, the filter follows the selection.

import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import { Button } from '../../components/Button.tsx'
import { formatServerName } from '../../components/format.ts'
import { useRunState } from '../../components/hooks/run-context.ts'

const filterStore = createStore(() => ({ isOn: false }))
// The timeline is drawn outside React. While playback is paused, it is redrawn only on request.
filterStore.subscribe(requestRedraw)

/** Returns the server that the event list and the timeline are narrowed to, or `null` if they show all. */
export const getServerFilter = (state: RunState): ServerId | null =>
  filterStore.getState().isOn ? findSelectedServer(state) : null

/** Like `getServerFilter` for the current run, and re-renders when the result changes. */
export function useServerFilter(): ServerId | null {
  const selected = useRunState(findSelectedServer)
  return useStore(filterStore).isOn ? selected : null
}

/** The button that turns the filter on and off. Renders nothing unless a server is selected. */
export function ServerFilterButton() {
  const selected = useRunState(findSelectedServer)
  const { isOn } = useStore(filterStore)
  if (selected === null) return null
  return (
    <Button
      small
      className="server-filter"
      aria-pressed={isOn}
      onClick={() => filterStore.setState({ isOn: !isOn })}
    >
      {t('Only {server}', { server: formatServerName(selected) })}
    </Button>
  )
}
