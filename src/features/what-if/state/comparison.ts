import { dequal } from 'dequal'
import { createStore, type StoreApi } from 'zustand/vanilla'
import { findDivergenceTime } from '#analysis/compare/script-diff.ts'
import { type ClusterStateDiff, diffClusterStates } from '#analysis/compare/state-diff.ts'
import type { Micros } from '#core/base/ids.ts'
import { moveView, type Scenario, type ScenarioViewState } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import type { FrameSourcePort } from '#engine/client/workers/simulation-client.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { autoplay, pausePlayback, seekToTime } from '#services/actions/playback.ts'
import { cancelWaitingActions } from '#services/actions/waiting-actions.ts'
import { serializeScenarioCompact } from '#services/persistence/scenario-repository.ts'
import { applyRingToolToServer, setSelection } from '#services/selection/selection.ts'
import { type ComparisonOptions, endComparison } from '#services/ui-state/ui-store.ts'
import { toComparedRun } from '../claims/compared-run.ts'
import { describeOutcomes, type RunDifferencesSoFar } from '../claims/outcome.ts'

/**
 * Two runs on a shared clock: the user's original, and a variant with the what-if changes. Each has its own worker. The
 * variant follows the original's clock, and forwards its seeks there.
 */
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
 * @param makePort Starts the variant's worker.
 */
export function startRunComparison(
  original: Run,
  whatIf: ComparisonOptions,
  makePort: () => FrameSourcePort,
): RunComparison {
  const shown = getViewStateToSave(original)
  // Compared runs show whole events.
  const view = moveView(shown, { at: shown.at, skip: shown.skip })
  // The panes are small, so a selection's popover would cover other servers.
  setSelection(original, null)
  cancelWaitingActions(original)
  const initialScenario = { ...(whatIf.scenario ?? original.state.getState().scenario), steps: [], view }
  const variant = new Run(initialScenario)
  // After a page reload, `savedState` has the comparison as the user left it. `savedHistory` is then the variant's
  // latest scenario, with its undo and redo stacks.
  const {
    serializedInitialScenario,
    edits: savedHistory,
    initialView,
  } = whatIf.savedState ?? {
    serializedInitialScenario: serializeScenarioCompact(initialScenario),
    edits: null,
    initialView: shown,
  }
  if (savedHistory !== null) void variant.open(savedHistory.scenario, savedHistory)
  // A what-if intervention is inserted into the script. Normally, adding one discards all the later ones.
  variant.keepsLaterInterventions = true
  const stopFollowing = variant.player.follow(original.player)
  const { frame, autoRate } = original.state.getState()
  variant.state.setState({ autoRate })
  // Show the original's frame until the variant's own worker responds.
  if (savedHistory === null && frame !== null && original.isCurrentFrame(frame))
    variant.player.showCopyOf(original.player, frame)
  if (whatIf.intervention !== undefined) addIntervention(variant, whatIf.intervention)
  variant.player.start()
  variant.start(makePort)
  const { differences, stop } = trackRunDifferences(original, variant)
  const cleanups = [stop, stopFollowing, ...linkRuns(original, variant)]
  // The original may have reopened elsewhere after a reload, as in a lesson. Seek to where the comparison was saved.
  const savedView = savedHistory?.scenario.view
  if (savedView !== undefined && savedView.at !== view.at) void original.player.seek(savedView)
  startRequestedPlayback(original, whatIf)
  return {
    original,
    variant,
    differences,
    initialView,
    serializedInitialScenario,
    close() {
      for (const cleanup of cleanups) cleanup()
      variant.close()
    },
  }
}

/** Makes the two runs react to each other. Returns the functions that undo this. */
const linkRuns = (original: Run, variant: Run): (() => void)[] => [
  syncState(original, variant),
  syncState(variant, original),
  pauseOnViolation(original, variant),
  endOnEdit(original),
  passOnPicks(original, variant),
  completeInstantOnceDiverged(original, variant),
]

/** Starts playing if the options ask for it. With `until`, playback pauses at that time. */
function startRequestedPlayback(original: Run, whatIf: ComparisonOptions): void {
  if (whatIf.autoplay === true) autoplay(original)
  if (whatIf.until !== undefined)
    void original.player.playTo({ kind: 'time', at: whatIf.until }, { maxMs: MAX_PLAYBACK_MS })
}

/** Whether the run's current frame is the end of its simulation. */
export const hasRunEnded = ({ state }: Run): boolean => (state.getState().frame?.end ?? null) !== null

/** Whether both runs show their ends, so that nothing more can happen. */
export const isComparisonOver = ({ original, variant }: RunComparison): boolean =>
  hasRunEnded(original) && hasRunEnded(variant)

/** Returns the captions of the original and of the variant, or `null` until both have a frame. */
export function describeShownOutcomes(
  { original, variant }: Pick<RunComparison, 'original' | 'variant'>,
  differences: RunDifferencesSoFar,
) {
  const [left, right] = [original, variant].map(({ state, records }) => {
    const { scenario, frame } = state.getState()
    return frame && toComparedRun(scenario, frame, records)
  })
  return left && right ? describeOutcomes(left, right, differences, Math.floor(original.player.now)) : null
}

/** If a comparison has a time to play `until`, playback speeds up to get there within this many ms. */
const MAX_PLAYBACK_MS = 30_000

/** The parts of a run's state that are kept equal in both runs. */
const SHARED_KEYS = ['autoRate', 'selection'] as const satisfies readonly (keyof RunState)[]

/** Copies changes of the shared parts from one run to the other. Returns an unsubscribe function. */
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
    if (playing && hasNewViolation(frame, before.frame)) pausePlayback(original)
  })

/** Whether a run violated a safety property between two of its frames. */
export function hasNewViolation(frame: Frame | null, before: Frame | null): boolean {
  // Frames from before and after an edit belong to different histories, so their counts cannot be compared.
  if (frame === null || before === null || frame.epoch !== before.epoch) return false
  return frame.safety.pauseEvents.length > before.safety.pauseEvents.length
}

/** Lets a tool that waits for a server take it from either picture. Returns an unsubscribe function. */
const passOnPicks = (original: Run, variant: Run): (() => void) =>
  original.state.subscribe(({ selection }, before) => {
    const isPicking = !['select', 'command', 'members'].includes(variant.state.getState().tool)
    if (!isPicking || selection === before.selection || selection?.kind !== 'server') return
    // The selection is still being copied to the variant.
    queueMicrotask(() => {
      setSelection(original, null)
      applyRingToolToServer(variant, selection.server)
    })
  })

/** Ends the comparison when the original scenario is edited or replaced. */
const endOnEdit = (original: Run): (() => void) =>
  original.state.subscribe(({ operations }, before) => {
    if (operations !== before.operations) endComparison()
  })

/**
 * A comparison can open between the events of one instant, so that a change applies to what was on screen. That place
 * exists in both runs only while their histories agree up to it. Once they do not, this shows the whole instant.
 * Returns an unsubscribe function.
 */
function completeInstantOnceDiverged(original: Run, variant: Run): () => void {
  const check = () => {
    const { frame, scenario } = original.state.getState()
    const { now, seekTarget } = original.player
    const isInsideInstant = frame !== null && frame.nextEventAt <= now && seekTarget === null
    if (isInsideInstant && findDivergenceTime(scenario, variant.state.getState().scenario) < now)
      seekToTime(original, now)
  }
  check()
  return variant.state.subscribe(({ scenario }, before) => scenario === before.scenario || check())
}

const NO_DIFFERENCE: ClusterStateDiff = {
  servers: [],
  entries: [],
  // The in-flight messages that only one run has, listed for each of the two.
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
    stateDiff: NO_DIFFERENCE,
    times: [],
    lags: [],
  }))
  const unsubscribe = variant.player.onTick(createFrameComparer(original, variant, differences))
  const searchAhead = createDifferenceSearch(original, variant, differences)
  const timer = setInterval(() => void searchAhead(), SEARCH_INTERVAL_MS)
  return {
    differences,
    stop() {
      unsubscribe()
      clearInterval(timer)
    },
  }
}

/** Returns a function that compares the two displayed frames, if either is new, and stores the `stateDiff`. */
function createFrameComparer(
  original: Run,
  variant: Run,
  differences: StoreApi<RunDifferencesSoFar>,
): () => void {
  let lastOriginalFrame: Frame | null = null
  let lastVariantFrame: Frame | null = null
  return () => {
    const originalFrame = original.state.getState().frame
    const variantFrame = variant.state.getState().frame
    if (originalFrame === null || variantFrame === null) return
    if (originalFrame === lastOriginalFrame && variantFrame === lastVariantFrame) return
    // The two runs' frames arrive independently, so wait until both are at the playhead.
    if (!isAtPlayhead(original, originalFrame) || !isAtPlayhead(variant, variantFrame)) return
    lastOriginalFrame = originalFrame
    lastVariantFrame = variantFrame
    const stateDiff = diffClusterStates(originalFrame, variantFrame)
    if (!dequal(stateDiff, differences.getState().stateDiff)) differences.setState({ stateDiff })
  }
}

/**
 * Returns a function that asks the variant's worker for the times at which the runs differ, up to `LOOKAHEAD_MICROS`
 * past the playhead. It asks again only after an edit, or once playback has used up half of that lookahead.
 */
function createDifferenceSearch(
  original: Run,
  variant: Run,
  differences: StoreApi<RunDifferencesSoFar>,
): () => Promise<void> {
  let searchedScenario: Scenario | null = null
  let searchedUntil: Micros | null = null
  let isSearching = false
  return async () => {
    const { scenario } = variant.state.getState()
    const hasEnoughLookahead =
      searchedUntil !== null && original.player.now + LOOKAHEAD_MICROS / 2 < searchedUntil
    if (isSearching || (scenario === searchedScenario && hasEnoughLookahead)) return
    isSearching = true
    searchedScenario = scenario
    const until = Math.floor(original.player.now + LOOKAHEAD_MICROS) as Micros
    const { seed, servers, settings, initial, script } = original.state.getState().scenario
    const originalConfig = { seed, servers, settings, initial, script }
    const response = await variant.request({ kind: 'differences', other: originalConfig, until })
    isSearching = false
    if (response === null) return
    searchedUntil = until
    differences.setState(response)
  }
}

/** Whether a frame shows the run's current time. */
function isAtPlayhead({ player, state }: Run, { lastEventAt, nextEventAt }: Frame): boolean {
  if (player.seekTarget !== null) return false
  // A run can fall behind the shared clock while it animates an event. If playback is paused then, no later frame will
  // come, so accept this one.
  if (!state.getState().playing) return true
  // If the next event has the same time as the last one, `nextEventAt` equals `lastEventAt`, and the frame is valid
  // only then.
  if (player.now === lastEventAt) return true
  return lastEventAt < player.now && player.now < nextEventAt
}
