import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'

/** The time (µs) at which `term` became the highest term in the cluster. */
export interface TimelineTermStart {
  readonly at: number
  readonly term: number
}

/** The data needed to draw the server lanes and the term band for a time range. */
export interface TimelineLaneData {
  /** Each server's status changes in chronological order, indexed by ID − 1. */
  readonly lanes: readonly (readonly ServerStatusChange[])[]
  readonly termStarts: readonly TimelineTermStart[]
}

/** Incrementally indexes a run's status changes by server, and tracks when each term started. */
export class ServerStatusHistory {
  readonly termStarts: TimelineTermStart[] = []
  private readonly lanes: ServerStatusChange[][] = []
  private count = 0
  private last: ServerStatusChange | undefined

  /** The highest server ID recorded, including servers that join after the playhead. */
  get servers(): number {
    return Math.max(0, this.lanes.length - 1)
  }

  /** Returns one server's status changes in chronological order. */
  forServer(server: number): readonly ServerStatusChange[] {
    return this.lanes[server] ?? []
  }

  /**
   * Returns the servers' status changes during a period (µs), plus the nearest change on either side of it.
   */
  within(from: number, to: number, servers: number): TimelineLaneData {
    const cut = <T extends { readonly at: number }>(list: readonly T[]) =>
      list.slice(findLastIndexAtOrBeforeTime(list, from), findLastIndexAtOrBeforeTime(list, to) + 2)
    const lanes = Array.from({ length: servers }, (_, i) => cut(this.forServer(i + 1)))
    return { lanes, termStarts: cut(this.termStarts) }
  }

  /** Indexes new records. Returns the earliest time (µs) affected, or Infinity if nothing changed. */
  update(changes: readonly ServerStatusChange[]): number {
    // Records are only truncated at the end, so if the last one seen is unchanged, all earlier ones are too.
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

/** Returns the index of the last item at or before `time` in a list sorted by `at`, or 0 if there is none. */
export function findLastIndexAtOrBeforeTime(list: readonly { readonly at: number }[], time: number): number {
  return Math.max(0, countLeadingMatches(list, ({ at }) => at <= time) - 1)
}
