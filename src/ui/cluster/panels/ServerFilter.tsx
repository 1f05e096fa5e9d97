import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { findSelectedServer } from '#services/selection/selection.ts'
import { Button } from '../../components/Button.tsx'
import { formatServerName } from '../../components/format.ts'
import { useRunState } from '../../hooks/run-context.ts'

const filterStore = createStore(() => ({ isOn: false }))
filterStore.subscribe(requestRedraw)

/** Returns the server that the event list and the timeline are narrowed to, or `null` if they show all. */
export const getServerFilter = (state: RunState): ServerId | null =>
  filterStore.getState().isOn ? findSelectedServer(state) : null

/** Like `getServerFilter` for the current run, and re-renders when the result changes. */
export function useServerFilter(): ServerId | null {
  const selected = useRunState(findSelectedServer)
  return useStore(filterStore).isOn ? selected : null
}

/** Narrows the event list and the timeline to the selected server. It is shown only while there is one. */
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
