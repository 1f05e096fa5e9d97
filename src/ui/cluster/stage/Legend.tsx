import { ChevronDown } from 'lucide-react'
import { memo, useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { isPresenting, usePage } from '../../../services/ui-state/page.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { hasRoom } from './has-room.ts'
import { LATER_MARKS, type LaterMark, MARKS, type Mark } from './legend-marks.tsx'
import { marksOnStage } from './marks-on-stage.ts'
import './legend.css'

function laterMarksOf({ settings, servers, upcoming }: Frame): LaterMark[] {
  const { preVote, snapshotAt, reads, checkQuorum, diskLatency } = settings
  const isHandingOver =
    servers.some(({ office }) => office?.transfer != null) ||
    upcoming.some((next) => 'flight' in next && next.flight.message.kind === 'TimeoutNow')
  const shown: Readonly<Record<LaterMark, boolean>> = {
    preVote,
    snapshot: snapshotAt > 0 || servers.some(({ snapshot }) => snapshot !== null),
    transfer: isHandingOver,
    lease: reads === 'lease',
    checkQuorum: checkQuorum || reads === 'lease',
    disk: diskLatency > 0 || servers.some((server) => (server.diskLatency ?? 0) > 0),
  }
  return (Object.keys(shown) as LaterMark[]).filter((mark) => shown[mark])
}

/** What the shapes mean. For an audience, only of those that are there. */
export const Legend = memo(function Legend() {
  return usePage(isPresenting) ? <Present /> : <Whole />
})

function Present() {
  const names = useStore(marksOnStage(useRun()), (state) => state.names).split(',')
  const later = useRunState(({ frame }) => (frame === null ? '' : laterMarksOf(frame).join())).split(',')
  const marks = Object.entries(LATER_MARKS).flatMap(([kind, all]) =>
    all.filter(({ name }) => names.includes(name) || (STATES.includes(kind) && later.includes(kind))),
  )
  return (
    <div className="legend">
      <ul>{[...MARKS.filter(({ name }) => names.includes(name)), ...marks].map(row)}</ul>
    </div>
  )
}

/** Marks that say how a server is: no message brings them. */
const STATES: readonly string[] = ['lease', 'checkQuorum', 'disk']

/** Folded where there is little room. */
function Whole() {
  const later = useRunState(({ frame }) => (frame === null ? '' : laterMarksOf(frame).join()))
  const isOpen = useSyncExternalStore(onResize, hasRoom, hasRoom)
  return (
    <details className="legend" open={isOpen}>
      <summary>
        Legend <ChevronDown size={13} aria-hidden="true" />
      </summary>
      <ul>{MARKS.map(row)}</ul>
      {later !== '' && (
        <ul className="legend-later">
          {later.split(',').flatMap((kind) => LATER_MARKS[kind as LaterMark].map(row))}
        </ul>
      )}
    </details>
  )
}

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener)
  return () => removeEventListener('resize', listener)
}

const row = ({ name, mark }: Mark) => (
  <li key={name}>
    {name}
    <svg width="20" height="16" viewBox="-10 -8 20 16" aria-hidden="true">
      {mark}
    </svg>
  </li>
)
