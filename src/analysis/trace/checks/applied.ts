import { logIndex } from '../../../core/base/ids.ts'
import type { TraceEvent } from '../event.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import type { SendReceivePairing } from './message-pairing.ts'
import type { TraceProblem, TraceRuleViolation } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'

interface Applied {
  readonly node: number
  readonly command: string
}

/** An entry that appears to have been applied out of order or twice. */
interface Suspicion {
  readonly problem: TraceProblem
  /** Whether an unlogged restart can be ruled out as the explanation. */
  readonly isSure: boolean
}

/** Checks that servers apply only committed entries, in log order, and agree on each command (Raft §5.3). */
export class AppliedEntryChecker {
  /** The highest index that each server has applied since it last started. */
  private readonly last: number[] = []
  private readonly commands = new Map<number, Applied>()
  private readonly suspected: (Suspicion | null)[] = []
  private readonly knowsCommit: boolean
  private readonly hasGaps: boolean
  private readonly tellsRestarts: boolean
  /** Each server's latest out-of-order apply that an unlogged restart could explain. */
  private readonly doubtful = new Map<number, TraceProblem>()
  /** The kind of each server's previous event. */
  private readonly kinds: TraceEvent['kind'][] = []

  constructor({ knowsCommit, hasGaps, events }: ParsedTrace, { lostLines }: SendReceivePairing) {
    this.knowsCommit = knowsCommit
    this.hasGaps = hasGaps || lostLines > 0
    this.tellsRestarts = events.some(({ kind }) => kind === 'crash')
  }

  /** Returns the problems in this event, and any earlier suspected problem that it confirms. */
  judge(event: TraceEvent, restarts: boolean): TraceProblem[] {
    const { kind, node, index, line } = event
    const isAtOnce = this.kinds[node] === 'apply'
    this.kinds[node] = kind
    if (restarts) this.restart(node, 0)
    if (kind !== 'apply' || index === null) return []
    const earlier = this.judgeOrder(event, index, isAtOnce)
    const what = this.judgeEntry(event, index)
    const problems = earlier === null ? [] : [earlier]
    return what === null ? problems : [...problems, { line, server: nodeIndexToServerId(node), what }]
  }

  /** Whether the event applies an index that its server has already applied. */
  isAgain(event: TraceEvent | undefined): boolean {
    return event?.kind === 'apply' && event.index !== null && event.index <= (this.last[event.node] ?? 0)
  }

  /**
   * Reports an out-of-order apply only if the next apply resumes the original sequence. Otherwise assumes an
   * unlogged restart.
   */
  private judgeOrder({ node, line, after }: TraceEvent, at: number, isAtOnce: boolean): TraceProblem | null {
    const last = this.last[node] ?? 0
    const suspected = this.suspected[node] ?? null
    this.suspected[node] = null
    if (at > last) {
      this.last[node] = at
      return suspected === null ? null : this.confirm(node, suspected)
    }
    // A restarted server reapplies its log from the first entry after its snapshot.
    const isFirst = at === after.log.base + 1
    if (suspected !== null || isFirst || this.hasGaps) this.restart(node, at)
    else {
      const what: TraceRuleViolation = {
        kind: 'AppliedOutOfOrder',
        index: logIndex(at),
        before: logIndex(last),
      }
      const problem = { line, server: nodeIndexToServerId(node), what }
      this.suspected[node] = { problem, isSure: this.tellsRestarts || isAtOnce }
    }
    return null
  }

  /** If an unlogged restart could explain the problem, reports it only once it recurs on the same server. */
  private confirm(node: number, { problem, isSure }: Suspicion): TraceProblem | null {
    if (isSure) return problem
    const first = this.doubtful.get(node)
    this.doubtful.set(node, problem)
    return first ?? null
  }

  private restart(node: number, last: number): void {
    this.last[node] = last
    this.suspected[node] = null
  }

  private judgeEntry({ node, command, after }: TraceEvent, at: number): TraceRuleViolation | null {
    const index = logIndex(at)
    if (this.knowsCommit && at > after.commit)
      return { kind: 'AppliedEarly', index, commitIndex: after.commit }
    if (command === null) return null
    const first = this.commands.get(at)
    if (first === undefined) this.commands.set(at, { node, command })
    if (first === undefined || first.command === command) return null
    return {
      kind: 'AppliedDifferently',
      index,
      mine: command,
      other: nodeIndexToServerId(first.node),
      theirs: first.command,
    }
  }
}
