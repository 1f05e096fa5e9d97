import type { Micros } from '#core/base/ids.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { type RunPosition, toRunPosition } from '#core/simulation/history/position.ts'
import {
  type Frame,
  type LogWindow,
  RECORDED_TRACE_EPOCH,
  SMALLEST_LOG_WINDOW,
  type WorkerRequest,
  type WorkerRequestParams,
  type WorkerResponseMap,
} from '../../protocol/protocol.ts'
import { trackWork } from '../pending-work.ts'
import { findArrivingMessage, getFrameAfterStage } from '../playback/partial-frame.ts'
import { RunRecordsCache } from '../playback/record-cache.ts'
import {
  type FrameSourcePort,
  SimulationWorkerClient,
  startSimulationWorker,
} from '../workers/simulation-client.ts'
import { type RunCapabilities, SIMULATION } from './capabilities.ts'
import { createEditHistory, type EditHistory } from './edit-history.ts'
import { Player } from './player.ts'
import { createErrorIsolatingStore } from './safe-store.ts'
import { createInitialRunState, type RunStore } from './state.ts'

/**
 * An open scenario with its simulation worker, playback clock and edit history. Views subscribe to `state`.
 * Several independent runs can exist at once.
 */
export class Run {
  readonly state: RunStore
  readonly records = new RunRecordsCache()
  readonly player: Player
  /**
   * Whether a newly added intervention leaves the later ones in the script. Normally they are discarded, but
   * some runs keep them, such as the variant in a comparison.
   */
  keepsLaterInterventions = false
  /** Called by `dropQueuedActions`, so that the user can be told, and other actions that wait can be dropped too. */
  onDropQueuedActions: ((wereAny: boolean) => void) | null = null
  readonly capabilities: RunCapabilities
  private client: SimulationWorkerClient | null = null
  /** What `start` was given, or `null` while the run is not started. */
  makePort: (() => FrameSourcePort) | null = null
  /** The scenario's revision number, incremented on every load or edit to recognize outdated frames. */
  private epoch = 0
  /** The actions that wait for an edit or a seek to finish, oldest first. */
  private queuedActions: ((frame: Frame) => void)[] = []

  constructor(scenario: Scenario = DEFAULT_SCENARIO, capabilities = SIMULATION) {
    this.capabilities = capabilities
    const store = createErrorIsolatingStore(createInitialRunState(scenario))
    this.state = store
    this.player = new Player(store, this)
    const checkQueue = () => {
      // Wait for a microtask, so that all subscribers have seen this frame before an action replaces it.
      if (this.hasQueuedActions()) queueMicrotask(() => this.runQueuedActions())
    }
    this.state.subscribe(checkQueue)
    this.player.onTick(checkQueue)
  }

  /** Starts the simulation. `makePort` creates the worker, and is called again on `restart`. */
  start(makePort = startSimulationWorker): void {
    this.makePort = makePort
    const { scenario } = this.state.getState()
    this.startWorker()
    void this.loadAtView(scenario)
  }

  /** Recovers from a failure with a new worker and remounted views, at the same scenario and position. */
  restart(): void {
    this.dropQueuedActions()
    const { frame, scenario, restartCount } = this.state.getState()
    // The displayed frame may predate the last edit.
    const isCurrent = frame !== null && this.isCurrentFrame(frame)
    const position = isCurrent
      ? this.player.currentPosition(frame)
      : (this.player.seekTarget ?? toRunPosition(scenario.view))
    // Reset the frame, the selection and the tools, because any of them may have caused the failure.
    this.player.clear()
    this.state.setState({
      ...INITIAL_TOOL_STATE,
      status: { kind: 'starting' },
      restartCount: restartCount + 1,
      selection: null,
    })
    this.startWorker()
    void this.load(scenario, position)
  }

  /**
   * Replaces the scenario. Pass `edits` to resume a saved edit history. Resolves when the scenario's initial
   * position is displayed.
   */
  open(scenario: Scenario, edits: EditHistory | null = null): Promise<void> {
    this.dropQueuedActions()
    this.state.setState({
      ...(edits ?? createEditHistory(scenario)),
      scenario,
      isEdited: edits !== null,
      openCount: this.state.getState().openCount + 1,
      selection: scenario.view.selection,
      ...INITIAL_TOOL_STATE,
    })
    return this.loadAtView(scenario)
  }

  private loadAtView(scenario: Scenario): Promise<void> {
    // A stage is a place to stop at.
    if (scenario.view.stage !== undefined) this.player.pause()
    return this.load(scenario, scenario.view)
  }

  /**
   * Sends `scenario` to the worker and shows it at `target`, without touching the edit history.
   * @param purpose `edit` if it is a changed version of the one that is shown.
   */
  load(scenario: Scenario, target: Bookmark | RunPosition, purpose: 'load' | 'edit' = 'load'): Promise<void> {
    const { client } = this
    if (client !== null && !this.capabilities.canEdit) {
      // The worker already has the trace, which cannot be edited. There is nothing to send, and only one revision.
      this.epoch = RECORDED_TRACE_EPOCH
    } else if (client !== null) {
      client.load(scenario, ++this.epoch)
    }
    return this.player.load(target, purpose, { client, epoch: this.epoch, script: scenario.script })
  }

  /** Whether `frame` reflects the latest edit. */
  isCurrentFrame(frame: Frame): boolean {
    return frame.epoch === this.epoch
  }

  /**
   * Calls `action` with the displayed frame, once that frame reflects every earlier edit and seek. This is
   * usually immediate. Edits must go through it, because the frame that is displayed during a seek may be
   * outdated, and an intervention inserted there could discard the rest of the script. Waiting actions run in
   * order, and are dropped if another scenario is opened first.
   */
  withSettledFrame(action: (frame: Frame) => void): void {
    const frame = this.getSettledFrame()
    if (frame === null) this.queuedActions.push(action)
    else action(frame)
  }

  /**
   * Calls `action` after those that wait in `withSettledFrame`, or immediately if there are none. It keeps a
   * seek or an undo from overtaking an edit that the user made first.
   */
  afterQueuedActions(action: () => void): void {
    if (this.hasQueuedActions()) this.queuedActions.push(action)
    else action()
  }

  hasQueuedActions(): boolean {
    return this.queuedActions.length > 0
  }

  /** Discards the waiting actions. Call it when the position that they wait for will not be reached. */
  dropQueuedActions(): void {
    this.onDropQueuedActions?.(this.hasQueuedActions())
    this.queuedActions = []
  }

  /** Returns the displayed frame, or `null` if an edit or a seek is about to replace it, or time must move on first. */
  private getSettledFrame(): Frame | null {
    const { frame, stage } = this.state.getState()
    if (frame === null || !this.isCurrentFrame(frame) || this.player.isSeeking()) return null
    if (this.player.isLagging()) return null
    // Once a server is seen to decide, its event finishes before any action.
    return findArrivingMessage(frame, stage) === null ? frame : getFrameAfterStage(frame, stage)
  }

  private runQueuedActions(): void {
    while (this.queuedActions.length > 0) {
      const frame = this.getSettledFrame()
      if (frame === null) return
      this.queuedActions.shift()?.(frame)
    }
  }

  /** Sends a request to the worker. Resolves to `null` if it fails or is unsupported. */
  async request<Kind extends WorkerRequest['kind']>(
    request: WorkerRequest & { kind: Kind },
  ): Promise<WorkerResponseMap[Kind] | null> {
    const response = this.client?.request<Kind>(request).catch(() => null) ?? Promise.resolve(null)
    // Browser tests wait until all tracked work is done. Requests during playback never stop, so skip those.
    const { playing } = this.state.getState()
    return (await (playing ? response : trackWork(response))) ?? null
  }

  /**
   * Fetches the frame at a position without displaying it, and updates the record cache.
   * Playback and other calls wait until it has finished. Resolves to `null` if the request fails, the scenario is
   * edited in the meantime, or `isCancelled`, which is checked before each request to the worker, returns true.
   * @param window The range of log entries that the frame includes for each server.
   */
  frameAt(position: RunPosition, window: LogWindow, isCancelled = () => false): Promise<Frame | null> {
    return this.fetchFrame({ position, window }, isCancelled)
  }

  /** Like `frameAt`, but the position does not count as reached, so no view gives away what happens up to there. */
  lookAheadTo(position: RunPosition, isCancelled = () => false): Promise<Frame | null> {
    return this.fetchFrame({ position, window: SMALLEST_LOG_WINDOW, isLookingAhead: true }, isCancelled)
  }

  private async fetchFrame(
    params: Omit<WorkerRequestParams['frame'], 'lastDelta'>,
    isCancelled: () => boolean,
  ): Promise<Frame | null> {
    const { client, epoch, records } = this
    if (client === null) return null
    return client.withFrameLock(async () => {
      // The worker answers in time slices, so ask again until it has reached the position and sent all records.
      while (this.epoch === epoch && !isCancelled()) {
        const frame = await client
          .request({ kind: 'frame', ...params, lastDelta: records.lastDeltaNumber() })
          .catch(() => null)
        if (frame === null || this.client !== client) return null
        // Records are sent only once, so apply them even if the frame is obsolete.
        records.applyDelta(frame.recordDelta)
        if (!this.isCurrentFrame(frame)) return null
        if (frame.isSeekDone && !frame.recordDelta.unfinished) return frame
      }
      return null
    })
  }

  /** Extends the records up to the time `at` (µs) without moving the playhead. `isCancelled` is as in `frameAt`. */
  async simulateTo(at: Micros, isCancelled: () => boolean): Promise<void> {
    if (at <= this.records.simulatedTo) return
    await trackWork(this.frameAt({ kind: 'time', at }, SMALLEST_LOG_WINDOW, isCancelled))
    // Notify the views with an empty update. The records are not part of the state, so they would go unnoticed.
    this.state.setState({})
  }

  /** Terminates the worker and stops playback permanently. */
  close(): void {
    this.dropQueuedActions()
    this.client?.stop()
    this.makePort = null
    this.player.stop()
  }

  private startWorker(): void {
    if (this.makePort === null) return
    this.client?.stop()
    this.client = new SimulationWorkerClient(this.makePort(), (failureMessage) => {
      // A worker that had timed out has responded after all.
      const hasRecovered = failureMessage === null
      if (hasRecovered) return this.state.setState({ status: { kind: 'ready' } })
      this.state.setState({ status: { kind: 'failed', message: failureMessage } })
      this.player.pause()
    })
  }
}

/** The parts of the state that are reset when a scenario is opened or the run is restarted. */
const INITIAL_TOOL_STATE = {
  tool: 'select',
  selectedLink: null,
  selectedSite: null,
  draftPartition: [],
  replayMismatchWarning: null,
} as const

/** Wraps `make` so that it is called at most once for each `Run`. Later calls return the cached result. */
export function memoizePerRun<T>(make: (run: Run) => T): (run: Run) => T {
  const cache = new WeakMap<Run, { readonly value: T }>()
  return (run) => {
    const entry = cache.get(run) ?? { value: make(run) }
    cache.set(run, entry)
    return entry.value
  }
}
