import type { Scenario } from '#core/scenario/scenario.ts'
import type { Frame, ProgramWorkerApi, WorkerRequestParams } from '#engine/protocol/protocol.ts'
import { SimulationWorkerSession } from '#engine/worker/session.ts'
import type { CallableProgram } from '../model/cluster/call-journal.ts'
import { ProgramPlayback } from '../model/playback/program-playback.ts'
import { ProgramError } from '../model/sandbox/program-error.ts'
import { ProgramSandbox } from '../model/sandbox/sandbox.ts'

/**
 * A simulation worker's session in which the servers run a learner's Raft program. To each frame, it adds the program's
 * calls and fields, and the events at which playback pauses.
 */
export class ProgramWorkerSession extends SimulationWorkerSession implements ProgramWorkerApi {
  private readonly sandbox: CallableProgram
  private playback: ProgramPlayback | null = null
  private pauses: WorkerRequestParams['pauseAt'] = { lines: [], events: [] }

  /** Loads a program. If it does not compile, the session still opens, and each server fails as it starts. */
  static async open(source: string): Promise<ProgramWorkerSession> {
    try {
      return new ProgramWorkerSession(await ProgramSandbox.load(source, { isInteractive: true }))
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error
      return new ProgramWorkerSession({
        inspectFailedCall: () => null,
        call() {
          throw error
        },
      })
    }
  }

  private constructor(sandbox: CallableProgram) {
    super()
    this.sandbox = sandbox
  }

  protected override createHistory(scenario: Scenario) {
    this.playback = new ProgramPlayback(this.sandbox, scenario)
    return this.playback.history
  }

  /** Sets where playback pauses: at the given events, and at each event that runs one of the given lines. */
  pauseAt(pauses: WorkerRequestParams['pauseAt']) {
    this.pauses = pauses
    return { isSet: true } as const
  }

  override frame(request: WorkerRequestParams['frame']): Frame {
    const frame = super.frame(request)
    const { playback, pauses } = this
    if (playback === null) return frame
    const pauseEvents = [...pauses.events, ...playback.listEventsAtLines(pauses.lines)].sort((a, b) => a - b)
    return { ...frame, safety: { ...frame.safety, pauseEvents }, program: playback.getView() }
  }
}
