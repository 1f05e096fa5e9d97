import type { StoreApi } from 'zustand/vanilla'
import { DEFAULT_SCENARIO } from '../../../core/scenario/fresh.ts'
import type { Scenario, ScenarioViewState } from '../../../core/scenario/scenario.ts'
import type { Answers, Frame, LogWindow, Position, Question } from '../../protocol/protocol.ts'
import { RECORDED_EPOCH } from '../../protocol/protocol.ts'
import { type FrameSourcePort, startSimulationWorker } from '../workers/simulation-worker.ts'
import { createState } from './create-state.ts'
import { type Edits, noEdits } from './edits.ts'
import { Engine } from './engine.ts'
import { Player } from './player.ts'
import { Mirror } from './records.ts'
import { type RunState, startingState } from './state.ts'

/**
 * One scenario as it is simulated, played and changed. The page holds one and hands it to its views; others stand beside
 * it without knowing of it.
 */
export class Run {
  readonly state: StoreApi<RunState>
  /** The page's copy of what the worker has recorded. */
  readonly records = new Mirror()
  readonly player: Player
  /** What the script holds later stays when something is done: so that two runs differ in one thing alone. */
  keepsLater = false
  /** It was written down by another program, so nothing can be done to it. */
  readonly isRecorded: boolean
  private engine: Engine | null = null
  private makePort: (() => FrameSourcePort) | null = null
  /** Which loaded scenario frames belong to: each edit begins another. */
  private epoch = 0
  /** Rises when another scenario is opened, so that what waits for its turn in the one before is dropped. */
  private openings = 0

  constructor(scenario: Scenario = DEFAULT_SCENARIO, isRecorded = false) {
    this.isRecorded = isRecorded
    this.state = createState(startingState(scenario))
    this.player = new Player(this.state, this.records)
  }

  /** Starts the simulation. `makePort` makes a worker; it is called again if one has failed. */
  start(makePort = startSimulationWorker): void {
    this.makePort = makePort
    const { scenario } = this.state.getState()
    this.launch()
    this.load(scenario, positionOf(scenario.view))
  }

  /** After a failure: a new worker and new views, the same scenario, the same moment. */
  restart(): void {
    const { frame, scenario, restarts } = this.state.getState()
    // What is on the screen may still be of the scenario before.
    const isPresent = frame !== null && this.isPresent(frame)
    const position = isPresent ? this.player.here(frame) : (this.player.goal ?? positionOf(scenario.view))
    // Only the work stays. Anything else may be what the page could not bear.
    this.state.setState({
      ...NOTHING_OPEN,
      status: { kind: 'starting' },
      restarts: restarts + 1,
      frame: null,
      playing: false,
      selection: null,
      curve: false,
    })
    this.launch()
    this.load(scenario, position)
  }

  /**
   * Opens a scenario in place of the present one, at the moment it names. `edits` are what was done to it before, where
   * somebody goes on with it. Resolves when that moment is on the screen.
   */
  open(scenario: Scenario, edits: Edits | null = null): Promise<void> {
    this.openings++
    const { slowdown } = this.state.getState()
    this.state.setState({
      ...(edits ?? noEdits(scenario)),
      scenario,
      edited: edits !== null,
      selection: scenario.view.selection,
      slowdown: scenario.view.slowdown ?? slowdown,
      ...NOTHING_OPEN,
    })
    return this.load(scenario, positionOf(scenario.view))
  }

  /** Has the worker go on with a scenario, and shows a moment of it. */
  load(scenario: Scenario, position: Position): Promise<void> {
    const { engine } = this
    if (engine !== null && this.isRecorded) {
      this.epoch = RECORDED_EPOCH
      this.player.connect(engine, this.epoch)
    } else if (engine !== null) {
      this.epoch++
      this.player.connect(engine, this.epoch)
      // If the worker has failed, it has been said.
      engine.ask({ kind: 'load', scenario, epoch: this.epoch }).catch(() => undefined)
    }
    return this.player.begin(position)
  }

  /** Whether a frame is of the present scenario, and not of the one before the last edit. */
  isPresent(frame: Frame): boolean {
    return frame.epoch === this.epoch
  }

  /** Does something once the last edit is on the screen; not at all if another scenario is opened first. */
  afterLastEdit(deed: () => void): void {
    const { openings } = this
    const stop = this.state.subscribe(({ frame }) => {
      if (frame === null || !this.isPresent(frame)) return
      stop()
      queueMicrotask(() => {
        if (this.openings === openings) deed()
      })
    })
  }

  /** Asks the worker; `null` if it cannot answer. */
  async ask<Kind extends Question['kind']>(
    question: Question & { kind: Kind },
  ): Promise<Answers[Kind] | null> {
    return (await this.engine?.ask<Kind>(question).catch(() => null)) ?? null
  }

  /** A moment with all that is on record of it, which is not shown; `null` if it cannot be told. */
  async frameAt(position: Position, window: LogWindow): Promise<Frame | null> {
    for (;;) {
      const frame = await this.ask({ kind: 'frame', position, window, have: this.records.have() })
      if (frame === null || !this.isPresent(frame)) return null
      this.records.take(frame.more)
      if (frame.reached && !frame.more.unfinished) return frame
    }
  }

  /** Nothing more comes of it: its worker ends, and so does all motion. */
  close(): void {
    this.engine?.stop()
    this.makePort = null
    this.player.stop()
  }

  private launch(): void {
    if (this.makePort === null) return
    this.engine?.stop()
    this.engine = new Engine(this.makePort(), (message) => {
      if (message === null) this.state.setState({ status: { kind: 'ready' } })
      else this.state.setState({ status: { kind: 'failed', message }, playing: false })
    })
  }
}

const NOTHING_OPEN = { tool: 'select', groups: [], strayed: null } as const

export const positionOf = ({ at, skip }: ScenarioViewState): Position => ({ kind: 'time', at, skip })

/** Something that belongs to a run and is made when it is first wanted. */
export function perRun<T>(make: (run: Run) => T): (run: Run) => T {
  const made = new WeakMap<Run, { readonly it: T }>()
  return (run) => {
    const found = made.get(run) ?? { it: make(run) }
    made.set(run, found)
    return found.it
  }
}
