import { dequal } from 'dequal'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { RunDifferences } from '#analysis/compare/run-diff.ts'
import { type ClusterStateDiff, diffClusterStates } from '#analysis/compare/state-diff.ts'
import type { Micros } from '#core/base/ids.ts'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import { type RunPosition, toRunPosition } from '#core/simulation/history/position.ts'
import { Run } from '#engine/client/run/run.ts'
import type { SharedPlaybackClock } from '#engine/client/run/shared-clock.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import type { FrameSourcePort } from '#engine/client/workers/simulation-client.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { autoplay, pausePlayback } from '#services/actions/playback.ts'
import { cancelWaitingActions } from '#services/actions/quick-actions.ts'
import { serializeScenarioCompact } from '#services/persistence/scenario-repository.ts'
import { setSelection } from '#services/selection/selection.ts'
import { type ComparisonOptions, endComparison } from '#services/ui-state/ui-store.ts'

/** Two runs on a shared clock: the user's original, and a variant with the what-if changes. */
export interface RunComparison {
  readonly original: Run
  readonly variant: Run
  readonly differences: StoreApi<RunDifferencesSoFar>
  /** The playback position and selection when the comparison started, restored if it is canceled. */
  readonly initialView: ScenarioViewState
  /** The what-if run's scenario before any edits, serialized on one line. */
  readonly serializedInitialScenario: string
  close(): void
}

/**
 * Starts a what-if run that plays in sync with the original. The caller must close the returned comparison.
 */
export function startRunComparison(
  original: Run,
  whatIf: ComparisonOptions,
  makePort: () => FrameSourcePort,
): RunComparison {
  const view = getViewStateToSave(original)
  // The panes are small, so a selection's popover would cover other servers.
  setSelection(original, null)
  cancelWaitingActions(original)
  const { scenario, frame, playing, autoRate } = original.state.getState()
  const initialScenario = { ...(whatIf.scenario ?? scenario), steps: [], view }
  const variant = new Run(initialScenario)
  const {
    serializedInitialScenario: opened,
    edits,
    initialView,
  } = whatIf.savedState ?? {
    serializedInitialScenario: serializeScenarioCompact(initialScenario),
    edits: null,
    initialView: view,
  }
  if (edits !== null) void variant.open(edits.scenario, edits)
  variant.keepsLaterInterventions = true
  // Show the original's frame until the variant's worker responds.
  const canReuseFrame = frame !== null && edits === null && original.isCurrentFrame(frame)
  variant.state.setState({
    playing,
    autoRate,
    ...(canReuseFrame && { frame: { ...frame, epoch: 0 } }),
  })
  variant.player.follow(sharedClock(original, variant))
  if (whatIf.intervention !== undefined) addIntervention(variant, whatIf.intervention)
  variant.player.start()
  variant.start(makePort)
  const { differences, stop } = trackRunDifferences(original, variant)
  const cleanups = [
    stop,
    original.player.playUntilEndOf(variant.player),
    syncState(original, variant),
    syncState(variant, original),
    pauseOnViolation(original, variant),
    endOnEdit(original),
  ]
  // After a reload, a lesson opens at its step, so seek to the saved position.
  if (edits !== null && edits.scenario.view.at !== view.at)
    void original.player.seek(toRunPosition(edits.scenario.view))
  if (whatIf.autoplay === true) autoplay(original)
  if (whatIf.until !== undefined)
    void original.player.playTo(positionAt(whatIf.until), { maxMs: MAX_PLAYBACK_MS })
  return {
    original,
    variant,
    differences,
    initialView,
    serializedInitialScenario: opened,
    close() {
      for (const cleanup of cleanups) cleanup()
      variant.close()
    },
  }
}

/** Whether the run's current frame is the end of its simulation. */
export const hasRunEnded = ({ state }: Run): boolean => (state.getState().frame?.end ?? null) !== null

const positionAt = (at: Micros) => ({ kind: 'time', at }) as const

/** The longest that the original run plays to the end of a lesson's comparison, in milliseconds. */
const MAX_PLAYBACK_MS = 30_000

function sharedClock(original: Run, variant: Run): SharedPlaybackClock {
  const toTimePosition = (position: RunPosition) =>
    position.kind === 'time' ? position : positionAt(timeOf(variant, position.eventCount))
  return {
    getTime() {
      const { now } = original.player
      const { frame, positionAfterEdit } = original.state.getState()
      // The frame is stale while another scenario is loading.
      if (frame === null || !original.isCurrentFrame(frame))
        return { now: positionAfterEdit.at, eventCountAtTime: positionAfterEdit.skip ?? undefined }
      const { seekTarget } = original.player
      // An edit applies where the variant is, so it must not follow the moments that a seek shows on its way.
      if (!frame.reached && original.player.isSeeking() && seekTarget?.kind === 'time')
        return { now: seekTarget.at, eventCountAtTime: seekTarget.eventCountAtTime }
      const { at, skip } = original.player.currentPosition(frame)
      // Each extra intervention at this exact time adds one event to the variant.
      return {
        now,
        eventCountAtTime:
          skip === null
            ? undefined
            : skip + Math.max(0, countInterventionsAt(variant, at) - countInterventionsAt(original, at)),
      }
    },
    seek: (position) => original.player.seek(toTimePosition(position)),
    playTo: (position, options) => original.player.playTo(toTimePosition(position), options),
  }
}

const countInterventionsAt = ({ state }: Run, at: number): number =>
  state.getState().scenario.script.filter((item) => item.at === at).length

/**
 * Estimates the simulated time at which a run has processed the given number of events, using its recorded
 * messages and facts.
 */
function timeOf({ records }: Run, eventCount: number) {
  const message = records.messages.findLast(({ event }) => event < eventCount)
  const fact = records.facts.findLast(({ event }) => event < eventCount)
  const isLater = (message?.event ?? -1) > (fact?.event ?? -1)
  return (isLater ? message?.sentAt : fact?.at) ?? (0 as never)
}

const SHARED_KEYS = [
  'playing',
  'stepping',
  'autoRate',
  'selection',
] as const satisfies readonly (keyof RunState)[]

/**
 * Copies changes of playback state and selection from one run to the other. Returns an unsubscribe function.
 */
function syncState(from: Run, to: Run): () => void {
  return from.state.subscribe((state, before) => {
    const target = to.state.getState()
    const changed = SHARED_KEYS.filter((key) => state[key] !== before[key] && state[key] !== target[key])
    if (changed.length > 0) to.state.setState(Object.fromEntries(changed.map((key) => [key, state[key]])))
  })
}

/** Pauses playback whenever `variant` violates a safety property. Returns an unsubscribe function. */
const pauseOnViolation = (original: Run, variant: Run): (() => void) =>
  variant.state.subscribe(({ frame, playing }, before) => {
    const previousViolations = before.frame?.safety.pauseEvents.length ?? 0
    if (
      playing &&
      frame !== null &&
      frame.epoch === before.frame?.epoch &&
      frame.safety.pauseEvents.length > previousViolations
    ) {
      pausePlayback(original)
      variant.player.finishTransition()
    }
  })

/** Ends the comparison when the original scenario is edited or replaced. */
const endOnEdit = (original: Run): (() => void) =>
  original.state.subscribe(({ operations }, before) => {
    if (operations !== before.operations) endComparison()
  })

/** The differences found so far between two runs. */
export interface RunDifferencesSoFar extends RunDifferences {
  /** How the two runs' cluster states differ at the current playback position. */
  readonly now: ClusterStateDiff
  /** The simulated time (µs) up to which the two runs have been compared, or -1 if they have not been yet. */
  readonly until: number
}

const NO_DIFFERENCE: ClusterStateDiff = {
  servers: [],
  entries: [],
  messages: [[], []],
  links: [],
  network: false,
}

/** How much simulated time past the playback position to search for differences between the two runs. */
const LOOKAHEAD_MICROS = 2_000_000
/** How often the list of differences between the two runs is refreshed, if it is out of date. */
const SEARCH_INTERVAL_MS = 150

/** Continuously compares two runs. Returns a store with the results, and a function that stops comparing. */
function trackRunDifferences(
  original: Run,
  variant: Run,
): { differences: StoreApi<RunDifferencesSoFar>; stop: () => void } {
  const differences = createStore<RunDifferencesSoFar>()(() => ({
    now: NO_DIFFERENCE,
    times: [],
    lags: [],
    until: -1,
  }))
  let shown: readonly [Frame, Frame] | null = null
  const compareFrames = () => {
    const [a, b] = [original.state.getState().frame, variant.state.getState().frame]
    if (a === null || b === null || (a === shown?.[0] && b === shown[1])) return
    // The two runs' frames arrive independently, so wait until both are at the playhead.
    if (!isAtPlayhead(original, a) || !isAtPlayhead(variant, b)) return
    shown = [a, b]
    const now = diffClusterStates(a, b)
    if (!dequal(now, differences.getState().now)) differences.setState({ now })
  }
  let searched: unknown
  let isSearching = false
  const search = async () => {
    const { scenario } = variant.state.getState()
    const { until } = differences.getState()
    if (isSearching || (scenario === searched && original.player.now + LOOKAHEAD_MICROS / 2 < until)) return
    isSearching = true
    searched = scenario
    const upTo = Math.floor(original.player.now + LOOKAHEAD_MICROS) as Micros
    const { seed, servers, settings, initial, script } = original.state.getState().scenario
    const from = { seed, servers, settings, initial, script }
    const found = await variant.request({ kind: 'differences', from, until: upTo })
    isSearching = false
    if (found !== null) differences.setState({ ...found, until: upTo })
  }
  const unsubscribe = variant.player.onTick(compareFrames)
  const timer = setInterval(() => void search(), SEARCH_INTERVAL_MS)
  return {
    differences,
    stop() {
      unsubscribe()
      clearInterval(timer)
    },
  }
}

function isAtPlayhead({ player, state }: Run, { at, until }: Frame): boolean {
  if (player.seekTarget !== null) return false
  // A run that holds at an event is behind the shared clock. If it is paused there, no later frame will come.
  if (!state.getState().playing) return true
  return at <= player.now && (player.now < until || player.now === at)
}
