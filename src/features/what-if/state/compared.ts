import { createStore, type StoreApi } from 'zustand/vanilla'
import type { RunDifferences } from '../../../analysis/compare/course.ts'
import { type ClusterStateDiff, diffClusterStates } from '../../../analysis/compare/moment.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'

/** What is known of how two runs differ. */
export interface DifferenceState extends RunDifferences {
  /** At the moment on the screen. */
  readonly now: ClusterStateDiff
  /** Up to when that is known. */
  readonly until: number
}

const NO_DIFFERENCE: ClusterStateDiff = { servers: [], entries: [], messages: [[], []], links: [] }

/** How far ahead of the clock differences are looked for, in µs. */
const LOOKAHEAD_MICROS = 2_000_000
/** While a change is dragged along the timeline, they are looked for so often, in ms. */
const SEARCH_INTERVAL_MS = 150

/** Keeps comparing two runs. Returns what is known, and how to end it. */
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
    // The two are not asked at once: a moment of one is compared with the same moment of the other.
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
