import type { Scenario } from '#core/scenario/scenario.ts'
import type { Frame, ProgramWorkerApi, WorkerRequestParams } from '#engine/protocol/protocol.ts'
import { SimulationWorkerSession } from '#engine/worker/session.ts'
import type { CallableProgram } from '../model/cluster/call-journal.ts'
import { ProgramPlayback } from '../model/playback/program-playback.ts'
import { ProgramError } from '../model/sandbox/program-error.ts'
import { ProgramSandbox } from '../model/sandbox/sandbox.ts'

/** A simulation worker's session in which the servers run a learner's program. */
export class ProgramWorkerSession extends SimulationWorkerSession implements ProgramWorkerApi {
  private readonly sandbox: CallableProgram
  private playback: ProgramPlayback | null = null
  private pauses: WorkerRequestParams['pauseAt'] = { lines: [], events: [] }

  /** A program that does not compile gets a cluster too, whose servers fail as they start. */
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
