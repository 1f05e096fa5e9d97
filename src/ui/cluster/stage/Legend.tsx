import { ChevronDown } from 'lucide-react'
import { memo, useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { isPresenting, useUiState } from '../../../services/ui-state/page.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { isWideWindow } from './has-room.ts'
import { BASIC_ITEMS, EXTENSION_ITEMS, type Extension, type LegendItem } from './legend-marks.tsx'
import { getVisibleItemsStore } from './marks-on-stage.ts'
import './legend.css'

function activeExtensions({ settings, servers, upcoming }: Frame): Extension[] {
  const { preVote, snapshotAt, reads, checkQuorum, diskLatency } = settings
  const isTransferring =
    servers.some(({ leaderState }) => leaderState?.transfer != null) ||
    upcoming.some((next) => 'flight' in next && next.flight.message.kind === 'TimeoutNow')
  const shown: Readonly<Record<Extension, boolean>> = {
    preVote,
    snapshot: snapshotAt > 0 || servers.some(({ snapshot }) => snapshot !== null),
    transfer: isTransferring,
    lease: reads === 'lease',
    checkQuorum: checkQuorum || reads === 'lease',
    disk: diskLatency > 0 || servers.some((server) => (server.diskLatency ?? 0) > 0),
  }
  return (Object.keys(shown) as Extension[]).filter((mark) => shown[mark])
}

/** Explains the symbols on the stage. In presentation mode, it lists only those currently in use. */
export const StageLegend = memo(function Legend() {
  return useUiState(isPresenting) ? <PresentationLegend /> : <FullLegend />
})

function PresentationLegend() {
  const names = useStore(getVisibleItemsStore(useRun()), (state) => state.names).split(',')
  const extensions = useRunState(({ frame }) => (frame === null ? '' : activeExtensions(frame).join())).split(
    ',',
  )
  const marks = Object.entries(EXTENSION_ITEMS).flatMap(([kind, all]) =>
    all.filter(
      ({ name }) =>
        names.includes(name) || (SERVER_STATE_EXTENSIONS.includes(kind) && extensions.includes(kind)),
    ),
  )
  return (
    <div className="legend">
      <ul>{[...BASIC_ITEMS.filter(({ name }) => names.includes(name)), ...marks].map(renderItem)}</ul>
    </div>
  )
}

/** Extensions whose symbols appear on servers rather than on messages. */
const SERVER_STATE_EXTENSIONS: readonly string[] = ['lease', 'checkQuorum', 'disk']

/** Starts collapsed in narrow windows. */
function FullLegend() {
  const extensions = useRunState(({ frame }) => (frame === null ? '' : activeExtensions(frame).join()))
  const isOpen = useSyncExternalStore(onResize, isWideWindow, isWideWindow)
  return (
    <details className="legend" open={isOpen}>
      <summary>
        Legend <ChevronDown size={13} aria-hidden="true" />
      </summary>
      <ul>{BASIC_ITEMS.map(renderItem)}</ul>
      {extensions !== '' && (
        <ul className="legend-extensions">
          {extensions.split(',').flatMap((kind) => EXTENSION_ITEMS[kind as Extension].map(renderItem))}
        </ul>
      )}
    </details>
  )
}

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener)
  return () => removeEventListener('resize', listener)
}

const renderItem = ({ name, icon }: LegendItem) => (
  <li key={name}>
    {name}
    <svg width="20" height="16" viewBox="-10 -8 20 16" aria-hidden="true">
      {icon}
    </svg>
  </li>
)
