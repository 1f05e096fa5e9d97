import type { StoreApi } from 'zustand/vanilla'
import type { Scenario, ScenarioViewState } from '../../../core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '../../../core/scenario/scenario.ts'
import type { Frame, LogWindow, Position, WorkerRequest, WorkerResponseMap } from '../../protocol/protocol.ts'
import { RECORDED_EPOCH } from '../../protocol/protocol.ts'
import { type FrameSourcePort, startSimulationWorker } from '../workers/simulation-worker.ts'
import { createSafeStore } from './create-state.ts'
import { createEditHistory, type EditHistory } from './edits.ts'
import { SimulationClient } from './engine.ts'
import { Player } from './player.ts'
import { RecordCache } from './records.ts'
import { createInitialRunState, type RunState } from './state.ts'

/**
 * One scenario as it is simulated, played and changed. The page holds one and hands it to its views; others stand beside
 * it without knowing of it.
 */
export class Run {
  readonly state: StoreApi<RunState>
  /** The page's copy of what the worker has recorded. */
  readonly records = new RecordCache()
  readonly player: Player
  /** What the script holds later stays when something is done: so that two runs differ in one thing alone. */
  keepsLaterInterventions = false
  /** It was written down by another program, so nothing can be done to it. */
  readonly isRecorded: boolean
  private client: SimulationClient | null = null
  private makePort: (() => FrameSourcePort) | null = null
  /** Which loaded scenario frames belong to: each edit begins another. */
  private epoch = 0
  /** Rises when another scenario is opened, so that what waits for its turn in the one before is dropped. */
  private openCount = 0

  constructor(scenario: Scenario = DEFAULT_SCENARIO, isRecorded = false) {
    this.isRecorded = isRecorded
    this.state = createSafeStore(createInitialRunState(scenario))
    this.player = new Player(this.state, this.records)
  }

  /** Starts the simulation. `makePort` makes a worker; it is called again if one has failed. */
  start(makePort = startSimulationWorker): void {
    this.makePort = makePort
    const { scenario } = this.state.getState()
    this.startWorker()
    this.load(scenario, toSeekPosition(scenario.view))
  }

  /** After a failure: a new worker and new views, the same scenario, the same moment. */
  restart(): void {
    const { frame, scenario, restarts } = this.state.getState()
    // What is on the screen may still be of the scenario before.
    const isPresent = frame !== null && this.isCurrentFrame(frame)
    const position = isPresent
      ? this.player.currentPosition(frame)
      : (this.player.seekTarget ?? toSeekPosition(scenario.view))
    // Only the work stays. Anything else may be what the page could not bear.
    this.state.setState({
      ...INITIAL_TOOL_STATE,
      status: { kind: 'starting' },
      restarts: restarts + 1,
      frame: null,
      playing: false,
      selection: null,
      showsProbabilityCurve: false,
    })
    this.startWorker()
    this.load(scenario, position)
  }

  /**
   * Opens a scenario in place of the present one, at the moment it names. `edits` are what was done to it before, where
   * somebody goes on with it. Resolves when that moment is on the screen.
   */
  open(scenario: Scenario, edits: EditHistory | null = null): Promise<void> {
    this.openCount++
    const { slowdown } = this.state.getState()
    this.state.setState({
      ...(edits ?? createEditHistory(scenario)),
      scenario,
      edited: edits !== null,
      selection: scenario.view.selection,
      slowdown: scenario.view.slowdown ?? slowdown,
      ...INITIAL_TOOL_STATE,
    })
    return this.load(scenario, toSeekPosition(scenario.view))
  }

  /** Has the worker go on with a scenario, and shows a moment of it. */
  load(scenario: Scenario, position: Position): Promise<void> {
    const { client } = this
    if (client !== null && this.isRecorded) {
      this.epoch = RECORDED_EPOCH
      this.player.connect(client, this.epoch)
    } else if (client !== null) {
      this.epoch++
      this.player.connect(client, this.epoch)
      // If the worker has failed, it has been said.
      client.request({ kind: 'load', scenario, epoch: this.epoch }).catch(() => undefined)
    }
    return this.player.seekAfterLoad(position)
  }

  /** Whether a frame is of the present scenario, and not of the one before the last edit. */
  isCurrentFrame(frame: Frame): boolean {
    return frame.epoch === this.epoch
  }

  /** Does something once the last edit is on the screen; not at all if another scenario is opened first. */
  afterLastEdit(callback: () => void): void {
    const { openCount } = this
    const stop = this.state.subscribe(({ frame }) => {
      if (frame === null || !this.isCurrentFrame(frame)) return
      stop()
      queueMicrotask(() => {
        if (this.openCount === openCount) callback()
      })
    })
  }

  /** Asks the worker; `null` if it cannot answer. */
  async request<Kind extends WorkerRequest['kind']>(
    question: WorkerRequest & { kind: Kind },
  ): Promise<WorkerResponseMap[Kind] | null> {
    return (await this.client?.request<Kind>(question).catch(() => null)) ?? null
  }

  /** A moment with all that is on record of it, which is not shown; `null` if it cannot be told. */
  async frameAt(position: Position, window: LogWindow): Promise<Frame | null> {
    for (;;) {
      const frame = await this.request({
        kind: 'frame',
        position,
        window,
        have: this.records.lastDeltaNumber(),
      })
      if (frame === null || !this.isCurrentFrame(frame)) return null
      this.records.applyDelta(frame.recordDelta)
      if (frame.reached && !frame.recordDelta.unfinished) return frame
    }
  }

  /** Nothing more comes of it: its worker ends, and so does all motion. */
  close(): void {
    this.client?.stop()
    this.makePort = null
    this.player.stop()
  }

  private startWorker(): void {
    if (this.makePort === null) return
    this.client?.stop()
    this.client = new SimulationClient(this.makePort(), (message) => {
      if (message === null) this.state.setState({ status: { kind: 'ready' } })
      else this.state.setState({ status: { kind: 'failed', message }, playing: false })
    })
  }
}

const INITIAL_TOOL_STATE = { tool: 'select', groups: [], strayed: null } as const

export const toSeekPosition = ({ at, skip }: ScenarioViewState): Position => ({ kind: 'time', at, skip })

/** Something that belongs to a run and is made when it is first wanted. */
export function memoizePerRun<T>(make: (run: Run) => T): (run: Run) => T {
  const cache = new WeakMap<Run, { readonly it: T }>()
  return (run) => {
    const found = cache.get(run) ?? { it: make(run) }
    cache.set(run, found)
    return found.it
  }
}
