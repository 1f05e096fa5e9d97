import { createStore, type StoreApi } from 'zustand/vanilla'
import type { RunDifferences } from '../../../analysis/compare/run-diff.ts'
import { type ClusterStateDiff, diffClusterStates } from '../../../analysis/compare/state-diff.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'

/** The differences found so far between two runs. */
export interface DifferenceState extends RunDifferences {
  /** The differences at the playhead. */
  readonly now: ClusterStateDiff
  /** The simulated time (µs) up to which the runs have been compared, or -1 before the first search. */
  readonly until: number
}

const NO_DIFFERENCE: ClusterStateDiff = { servers: [], entries: [], messages: [[], []], links: [] }

/** How far beyond the playhead to search for differences. */
const LOOKAHEAD_MICROS = 2_000_000
/** Limits how often the search reruns, for example while an intervention is dragged. */
const SEARCH_INTERVAL_MS = 150

/** Continuously compares two runs. Returns a store with the results, and a function that stops comparing. */
export function trackRunDifferences(
  own: Run,
  other: Run,
): { compared: StoreApi<DifferenceState>; stop: () => void } {
  const compared = createStore<DifferenceState>()(() => ({
    now: NO_DIFFERENCE,
    times: [],
    lags: [],
    until: -1,
  }))
  let shown: readonly [Frame, Frame] | null = null
  let key = ''
  const compareFrames = () => {
    const [a, b] = [own.state.getState().frame, other.state.getState().frame]
    if (a === null || b === null || (a === shown?.[0] && b === shown[1])) return
    // The two runs' frames arrive independently, so wait until both are at the playhead.
    if (!isAtPlayhead(own, a) || !isAtPlayhead(other, b)) return
    shown = [a, b]
    const now = diffClusterStates(a, b)
    const next = JSON.stringify(now)
    if (next !== key) compared.setState({ now })
    key = next
  }
  let searched: unknown
  let isSearching = false
  const search = async () => {
    const { scenario } = other.state.getState()
    const { until } = compared.getState()
    if (isSearching || (scenario === searched && own.player.now + LOOKAHEAD_MICROS / 2 < until)) return
    isSearching = true
    searched = scenario
    const upTo = Math.floor(own.player.now + LOOKAHEAD_MICROS) as Micros
    const { seed, servers, settings, initial, script } = own.state.getState().scenario
    const from = { seed, servers, settings, initial, script }
    const found = await other.request({ kind: 'differences', from, until: upTo })
    isSearching = false
    if (found !== null) compared.setState({ ...found, until: upTo })
  }
  const unsubscribe = other.player.onTick(compareFrames)
  const timer = setInterval(() => void search(), SEARCH_INTERVAL_MS)
  return {
    compared,
    stop() {
      unsubscribe()
      clearInterval(timer)
    },
  }
}

const isAtPlayhead = (run: Run, { at, until }: Frame): boolean =>
  run.player.seekTarget === null && at <= run.player.now && (run.player.now < until || run.player.now === at)
