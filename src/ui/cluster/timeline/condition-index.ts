import { countWhile } from '../../../core/base/count-while.ts'
import type { ServerStatusChange } from '../../../core/simulation/columns.ts'

export type LaneIconKind =
  | 'snapshot'
  | 'configuration'
  | 'rolledBack'
  | 'transfer'
  | 'kept'
  | 'steppedDown'
  | 'caughtUp'
  | 'written'
  | 'storageLost'
  | 'stale'

/** Something on a server's lane that is worth a mark of its own. */
export interface LaneIcon {
  readonly at: number
  readonly server: number
  readonly kind: LaneIconKind
}

/** From `at` on, this is the highest term in the cluster. */
export interface TermStart {
  readonly at: number
  readonly term: number
}

/** What is needed to draw the lanes and the band of a stretch of time. */
export interface TimelineLaneSlice {
  /** The conditions by server id − 1, each list in the order of time. */
  readonly lanes: readonly (readonly ServerStatusChange[])[]
  readonly termStarts: readonly TermStart[]
  readonly signs: readonly LaneIcon[]
}

/** The conditions of each server in order, and the highest term so far, kept up with the growing record. */
export class ServerStatusIndex {
  readonly termStarts: TermStart[] = []
  private readonly lanes: ServerStatusChange[][] = []
  private count = 0
  private last: ServerStatusChange | undefined

  /** How many servers there ever are, as far as is known: a lane is there before its server comes. */
  get servers(): number {
    return Math.max(0, this.lanes.length - 1)
  }

  /** The conditions of one server in the order of time. */
  forServer(server: number): readonly ServerStatusChange[] {
    return this.lanes[server] ?? NO_CHANGES
  }

  /** All that shows from one time to another, with what holds at the first and what ends the last. */
  within(from: number, to: number, servers: number): Omit<TimelineLaneSlice, 'signs'> {
    const cut = <T extends { readonly at: number }>(list: readonly T[]) =>
      list.slice(findIndexAtTime(list, from), findIndexAtTime(list, to) + 2)
    const lanes = Array.from({ length: servers }, (_, i) => cut(this.forServer(i + 1)))
    return { lanes, termStarts: cut(this.termStarts) }
  }

  /** Takes in what is new. Returns from when on something is different now: Infinity if nothing is. */
  update(changes: readonly ServerStatusChange[]): number {
    // Records are only ever cut off at the end: if the last one seen still stands, so do all before it.
    const wasTruncated = changes[this.count - 1] !== this.last
    if (wasTruncated) this.clear()
    const changedFrom = wasTruncated ? 0 : (changes[this.count]?.at ?? Infinity)
    for (; this.count < changes.length; this.count++) this.add(changes[this.count] as ServerStatusChange)
    this.last = changes[this.count - 1]
    return changedFrom
  }

  private add(change: ServerStatusChange): void {
    const { server, at, term } = change
    const lane = this.lanes[server]
    if (lane === undefined) this.lanes[server] = [change]
    else lane.push(change)
    const latest = this.termStarts.at(-1)
    if (latest !== undefined && latest.term >= term) return
    if (latest?.at === at) this.termStarts.pop()
    this.termStarts.push({ at, term })
  }

  private clear(): void {
    this.lanes.length = 0
    this.termStarts.length = 0
    this.count = 0
  }
}

const NO_CHANGES: readonly ServerStatusChange[] = []

/** Where to begin in a list ordered by time so as to cover all from `time` on: the last one at or before it. */
export function findIndexAtTime(list: readonly { readonly at: number }[], time: number): number {
  return Math.max(0, countWhile(list, ({ at }) => at <= time) - 1)
}
