import type { StoreApi } from 'zustand/vanilla'
import type { Micros } from '../../../core/base/ids.ts'
import type { ScenarioViewState } from '../../../core/scenario/scenario.ts'
import { viewNow } from '../../../engine/client/run/current-view.ts'
import type { Guide } from '../../../engine/client/run/player.ts'
import { positionOf, Run } from '../../../engine/client/run/run.ts'
import type { RunState } from '../../../engine/client/run/state.ts'
import type { FrameSourcePort } from '../../../engine/client/workers/simulation-worker.ts'
import { act } from '../../../services/actions/edit.ts'
import { pause, setPlaying } from '../../../services/actions/navigate.ts'
import { compactFile } from '../../../services/persistence/shelf.ts'
import { setSelection } from '../../../services/selection/selection.ts'
import { type Comparison, endComparison } from '../../../services/ui-state/page.ts'
import { type Compared, compare } from './compared.ts'

/** Two runs on one clock: the viewer's own, as it is, and another in which something is tried. */
export interface Pair {
  readonly own: Run
  readonly other: Run
  readonly compared: StoreApi<Compared>
  /** The moment from which something is tried. */
  readonly begun: ScenarioViewState
  /** The other run's scenario before anything was done there, as a file in one line. */
  readonly opened: string
  close(): void
}

/** Has another run keep up with the viewer's, and does there what is to be tried. */
export function startPair(own: Run, whatIf: Comparison, makePort: () => FrameSourcePort): Pair {
  const view = viewNow(own)
  // There is little room: what is selected would cover others.
  setSelection(own, null)
  const { scenario, frame, playing, slowdown } = own.state.getState()
  const first = { ...(whatIf.scenario ?? scenario), stops: [], view }
  const other = new Run(first)
  const { opened, edits, begun } = whatIf.before ?? { opened: compactFile(first), edits: null, begun: view }
  if (edits !== null) void other.open(edits.scenario, edits)
  other.keepsLater = true
  // Until its own worker answers, it looks like the one that it is to be compared with.
  const isSeen = frame !== null && edits === null && own.isPresent(frame)
  other.state.setState({ playing, slowdown, ...(isSeen && { frame: { ...frame, epoch: 0 } }) })
  other.player.follow(guideOf(own, other))
  if (whatIf.act !== undefined) act(other, whatIf.act)
  other.player.start()
  other.start(makePort)
  const { compared, stop } = compare(own, other)
  const stops = [
    stop,
    own.player.playUntilEndOf(other.player),
    share(own, other),
    share(other, own),
    rest(own, other),
    leaveWith(own),
  ]
  // A lesson opens at its stop.
  if (edits !== null && edits.scenario.view.at !== view.at)
    void own.player.show(positionOf(edits.scenario.view))
  if (whatIf.plays === true) setPlaying(own, true)
  if (whatIf.until !== undefined) void own.player.playTo(upTo(whatIf.until), timeFor(whatIf.until - view.at))
  return {
    own,
    other,
    compared,
    begun,
    opened,
    close() {
      for (const stop of stops) stop()
      other.close()
    },
  }
}

/** Whether it can go no further, so far as is known. */
export const hasEnded = ({ state }: Run): boolean => (state.getState().frame?.end ?? null) !== null

const upTo = (at: Micros) => ({ kind: 'time', at, skip: null }) as const

/** How many real milliseconds it takes: slow enough that each message can be followed. */
const timeFor = (micros: number): number => Math.max(3000, Math.min(15_000, micros / 20))

function guideOf(own: Run, other: Run): Guide {
  return {
    moment() {
      const { now } = own.player
      const { frame, leadsTo } = own.state.getState()
      // Another scenario is being opened.
      if (frame === null || !own.isPresent(frame)) return { now: leadsTo.at, skip: leadsTo.skip }
      const { at, skip } = own.player.here(frame)
      // What is tried at this very moment is one event more.
      return { now, skip: skip === null ? null : skip + Math.max(0, actsAt(other, at) - actsAt(own, at)) }
    },
    show: (position) =>
      own.player.show(
        position.kind === 'time'
          ? position
          : { kind: 'time', at: timeOf(other, position.events), skip: null },
      ),
  }
}

const actsAt = ({ state }: Run, at: number): number =>
  state.getState().scenario.script.filter((item) => item.at === at).length

/** When the last of so many events was, as far as it is on record. */
function timeOf({ records }: Run, events: number) {
  const message = records.messages.findLast(({ event }) => event < events)
  const fact = records.facts.findLast(({ event }) => event < events)
  const isLater = (message?.event ?? -1) > (fact?.event ?? -1)
  return (isLater ? message?.sentAt : fact?.at) ?? (0 as never)
}

const SHARED = ['playing', 'slowdown', 'selection'] as const satisfies readonly (keyof RunState)[]

/** What the viewer does to one run's clock and selection holds for both. */
function share(from: Run, to: Run): () => void {
  return from.state.subscribe((state, before) => {
    const there = to.state.getState()
    const changed = SHARED.filter((key) => state[key] !== before[key] && state[key] !== there[key])
    if (changed.length > 0) to.state.setState(Object.fromEntries(changed.map((key) => [key, state[key]])))
  })
}

/** Time stops where a promise is broken, on either side. */
const rest = (own: Run, other: Run): (() => void) =>
  other.state.subscribe(({ frame, playing }, before) => {
    const stops = before.frame?.safety.stops.length ?? 0
    if (playing && frame !== null && frame.epoch === before.frame?.epoch && frame.safety.stops.length > stops)
      pause(own)
  })

/** With another scenario, or a change to this one, there is nothing to compare any more. */
const leaveWith = (own: Run): (() => void) =>
  own.state.subscribe(({ steps }, before) => {
    if (steps !== before.steps) endComparison()
  })
