// Pressing Run starts two workers with the editor's code. One simulates the cluster on screen. The other performs the
// check.

import { createStore, type StoreApi } from 'zustand/vanilla'
import { serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { PROGRAM } from '#engine/client/run/capabilities.ts'
import { Run } from '#engine/client/run/run.ts'
import type { FrameSourcePort } from '#engine/client/workers/simulation-client.ts'
import { autoplay, pausePlayback, seekToEvent, setPlaying } from '#services/actions/playback.ts'
import { setSelection } from '#services/selection/selection.ts'
import { showSavedAnswers } from '#services/sharing/saved-answers.ts'
import type { StageTestId } from '../model/stages/check-program.ts'
import { BUILD_RAFT_STAGES, type BuildStage } from '../model/stages/stages.ts'
import type { ProgramCounterexample } from '../worker/protocol.ts'
import { checkProgramInWorker, type ProgramCheck, startProgramWorker } from './program-workers.ts'
import {
  loadProgram,
  loadProgramStage,
  onProgramSavedElsewhere,
  replaceProgram,
  saveProgram,
  saveProgramStage,
} from './saved-programs.ts'

/** What Build Raft opens with. */
export interface BuildRaftOptions {
  /** The ID under which the program is saved. */
  readonly id: string
  /** The source to start from if none is saved. */
  readonly initialSource: string
  /** From 1. Defaults to the stage that was last open. */
  readonly stage?: number
  /** The last stage to offer. Defaults to all. */
  readonly lastStage?: number
  /** Defaults to the stage's own. */
  readonly scenario?: Scenario
  /** Called after each check, with the source that was checked. */
  readonly onChecked?: (source: string, check: ProgramCheck) => void
}

/** The state of Build Raft, apart from that of its run. */
export interface ProgramSessionState {
  /** The text in the editor. */
  readonly source: string
  /** The program that the cluster runs, and that `check` refers to. */
  readonly runningSource: string
  readonly stage: number
  /** The highest stage that counts as passed, or 0 if none does. Each check updates it. */
  readonly passedStage: number
  /** The latest check. While `shrinking`, it has failed and is searching for a shorter failing run. */
  readonly check:
    | { readonly kind: 'none' | 'unavailable' }
    | ({ readonly kind: 'running' } & StageTestId)
    | { readonly kind: 'shrinking'; readonly stage: number }
    | ({ readonly kind: 'done' } & ProgramCheck)
  /** Whether the open scenario came from a failed check. It stays open when the code changes, for trying a fix. */
  readonly isTestRun: boolean
  /** The failure that the test run leads to. It is cleared when the code is run again, though the test run stays. */
  readonly shownFailure: ProgramCounterexample | null
}

/** Returns a stage by its number, which must exist. */
export const getStage = (stage: number): BuildStage => BUILD_RAFT_STAGES[stage - 1] as BuildStage

/** One program in Build Raft: its text, the cluster that runs it, and its checks. */
export class ProgramSession {
  readonly options: BuildRaftOptions
  readonly lastStage: number
  readonly state: StoreApi<ProgramSessionState>
  readonly run: Run
  private port: FrameSourcePort | null = null
  /** Aborts the check in progress. */
  private checking = new AbortController()
  private breakpoints: readonly number[] = []

  constructor(options: BuildRaftOptions) {
    const { id, initialSource, lastStage = BUILD_RAFT_STAGES.length, scenario } = options
    const source = loadProgram(id) ?? initialSource
    const wantedStage = options.stage ?? loadProgramStage(id, 'stage')
    const stage = Math.max(1, Math.min(wantedStage, lastStage))
    this.options = options
    this.lastStage = lastStage
    this.state = createStore<ProgramSessionState>(() => ({
      source,
      runningSource: source,
      stage,
      passedStage: loadProgramStage(id, 'passed'),
      check: { kind: 'none' },
      isTestRun: false,
      shownFailure: null,
    }))
    this.run = new Run(scenario ?? getStage(stage).scenario, PROGRAM)
  }

  /** Starts the cluster. Returns a function that stops all workers. */
  start(): () => void {
    const { run, state } = this
    const stopSyncing = onProgramSavedElsewhere(this.options.id, (source) => state.setState({ source }))
    const stopWatching = run.state.subscribe(({ status, scenario, isEdited, frame }, previous) => {
      // Terminate a worker that has failed, because a program that hangs would keep a processor busy.
      if (status.kind === 'failed') this.port?.terminate()
      // If the user changes the scenario before the failure, the run may no longer lead to that failure.
      const isBeforeFailure =
        frame !== null && frame.eventCount < (state.getState().shownFailure?.eventCount ?? 0)
      const userChangedScenario = isEdited && scenario !== previous.scenario
      if (userChangedScenario && isBeforeFailure) this.setShownFailure(null)
    })
    this.restartCluster(run.state.getState().scenario)
    const { view } = run.state.getState().scenario
    // A scenario that opens at a later position stays paused there.
    autoplay(run, view.at === 0)
    run.player.start()
    void showSavedAnswers(run, view)
    return () => {
      stopSyncing()
      stopWatching()
      this.checking.abort()
      run.close()
    }
  }

  /** Saves the editor's text. The cluster pauses, since it no longer shows that code. */
  edit(source: string): void {
    if (source === this.state.getState().source) return
    saveProgram(this.options.id, source)
    this.state.setState({ source })
    pausePlayback(this.run)
  }

  /**
   * Replaces the whole program and runs it. The old code is saved as an earlier version.
   * Returns whether the browser has stored both.
   */
  replace(source: string): boolean {
    const isStored = replaceProgram(this.options.id, source)
    this.state.setState({ source })
    this.runCode()
    return isStored
  }

  /** Plays the open scenario from its start with the editor's code, and checks that code up to the open stage. */
  runCode(): void {
    this.state.setState(({ source }) => ({ runningSource: source }))
    this.restartCluster(this.run.state.getState().scenario)
    seekToEvent(this.run, 0)
    setPlaying(this.run, true)
    void this.check()
  }

  /** Abandons the check in progress. The cluster plays on. */
  stopCheck(): void {
    this.checking.abort()
    this.state.setState({ check: { kind: 'none' } })
  }

  /** Opens a stage, and plays its scenario with the editor's code. */
  openStage(stage: number): void {
    this.stopCheck()
    saveProgramStage(this.options.id, 'stage', stage)
    this.state.setState(({ source }) => ({ stage, runningSource: source }))
    this.resetCluster()
  }

  /** Returns to the open stage's own scenario. */
  resetCluster(): void {
    this.state.setState({ isTestRun: false })
    this.restartCluster(getStage(this.state.getState().stage).scenario)
    autoplay(this.run)
  }

  /** Opens the run of a failed check, paused at the failure. */
  showFailure(failure: ProgramCounterexample): void {
    this.restartCluster({ ...FRESH_SCENARIO, ...failure.setup })
    this.state.setState({ isTestRun: true })
    this.setShownFailure(failure)
    // Select the server at fault, because the log view follows the selected server.
    if (failure.server !== undefined)
      setSelection(this.run, { kind: 'server', server: serverId(failure.server) })
    seekToEvent(this.run, failure.eventCount)
  }

  /** Sets the lines of the editor's text after which playback pauses. They take effect once that text runs. */
  setBreakpoints(lines: readonly number[]): void {
    this.breakpoints = lines
    this.sendPauses()
  }

  /** Runs a scenario in a new worker. None is reused, because a program can leave its interpreter in any state. */
  private restartCluster(scenario: Scenario): void {
    const { run } = this
    const { scenario: openScenario } = run.state.getState()
    run.dropQueuedActions()
    run.state.setState({ status: { kind: 'starting' } })
    if (scenario !== openScenario) void run.open(scenario)
    run.start(() => {
      this.port = startProgramWorker(this.state.getState().runningSource)
      return this.port
    })
    this.setShownFailure(null)
  }

  private setShownFailure(shownFailure: ProgramCounterexample | null): void {
    this.state.setState({ shownFailure })
    this.sendPauses()
  }

  /** Sends the worker the places at which playback pauses: the breakpoints, and the event of the shown failure. */
  private sendPauses(): void {
    const { source, runningSource, shownFailure } = this.state.getState()
    const lines = source === runningSource ? this.breakpoints : []
    void this.run.request({
      kind: 'pauseAt',
      lines,
      // The failing event is the last of `eventCount` events, and their indexes count from 0.
      events: shownFailure ? [shownFailure.eventCount - 1] : [],
    })
  }

  /** Checks the editor's code up to the open stage, in place of any check in progress, and records the result. */
  private async check(): Promise<void> {
    this.checking.abort()
    this.checking = new AbortController()
    const { state, options } = this
    const { signal } = this.checking
    const { source, stage: openStage } = state.getState()
    const onTestStarted = (test: StageTestId) => state.setState({ check: { kind: 'running', ...test } })
    onTestStarted({ stage: 1, index: 0 })
    const result = await checkProgramInWorker(source, {
      lastStage: openStage,
      shouldShrink: true,
      signal,
      onTestStarted,
      onVerdict({ passed, stage }) {
        if (!passed) state.setState({ check: { kind: 'shrinking', stage } })
      },
    }).catch(() => null)
    if (signal.aborted) return
    if (result === null) return state.setState({ check: { kind: 'unavailable' } })
    const { passed, stage, finding } = result.verdict
    const lastPassed = passed ? stage : stage - 1
    // Only a failure of Raft itself, which cites a section of the paper, can lower the learner's progress. An error
    // such as a typo should not wipe it out.
    const breaksRaft = Boolean(finding?.section)
    const passedStage = breaksRaft ? lastPassed : Math.max(lastPassed, state.getState().passedStage)
    saveProgramStage(options.id, 'passed', passedStage)
    state.setState({ check: { kind: 'done', ...result }, passedStage })
    options.onChecked?.(source, result)
  }
}
