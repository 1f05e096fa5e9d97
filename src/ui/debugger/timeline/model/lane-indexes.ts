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
  /** Indexed by server ID. IDs start at 1, so the first element is unused. */
  private readonly changesByServer: ServerStatusChange[][] = []
  private indexedCount = 0
  private lastIndexed: ServerStatusChange | undefined

  /** The highest server ID recorded, including servers that join after the playhead. */
  get servers(): number {
    return Math.max(0, this.changesByServer.length - 1)
  }

  /** Returns one server's status changes in chronological order. */
  forServer(server: number): readonly ServerStatusChange[] {
    return this.changesByServer[server] ?? []
  }

  /** Returns the servers' status changes during a period (µs), plus the nearest change on either side of it. */
  within(from: number, to: number, servers: number): TimelineLaneData {
    const sliceToPeriod = <T extends { readonly at: number }>(list: readonly T[]) => {
      const inEffectAtStart = findLastIndexAtOrBeforeTime(list, from)
      const firstAfterEnd = findLastIndexAtOrBeforeTime(list, to) + 1
      return list.slice(inEffectAtStart, firstAfterEnd + 1)
    }
    const lanes = Array.from({ length: servers }, (_, i) => sliceToPeriod(this.forServer(i + 1)))
    return { lanes, termStarts: sliceToPeriod(this.termStarts) }
  }

  /**
   * Takes all of the run's status changes and indexes the new ones. Returns the earliest time (µs) affected, or `null`
   * if nothing changed.
   */
  update(changes: readonly ServerStatusChange[]): number | null {
    // Records are only truncated at the end, so if the last one seen is unchanged, all earlier ones are too.
    const wasTruncated = changes[this.indexedCount - 1] !== this.lastIndexed
    if (wasTruncated) this.clear()
    const changedFrom = wasTruncated ? 0 : (changes[this.indexedCount]?.at ?? null)
    for (; this.indexedCount < changes.length; this.indexedCount++)
      this.add(changes[this.indexedCount] as ServerStatusChange)
    this.lastIndexed = changes[this.indexedCount - 1]
    return changedFrom
  }

  private add(change: ServerStatusChange): void {
    const { server, at, term } = change
    const lane = this.changesByServer[server]
    if (lane === undefined) this.changesByServer[server] = [change]
    else lane.push(change)
    const latestStart = this.termStarts.at(-1)
    if (latestStart !== undefined && latestStart.term >= term) return
    // Of several terms that start at the same instant, keep only the highest.
    if (latestStart?.at === at) this.termStarts.pop()
    this.termStarts.push({ at, term })
  }

  private clear(): void {
    this.changesByServer.length = 0
    this.termStarts.length = 0
    this.indexedCount = 0
  }
}

/** Returns the index of the last item at or before `time` in a list sorted by `at`, or 0 if there is none. */
export function findLastIndexAtOrBeforeTime(list: readonly { readonly at: number }[], time: number): number {
  return Math.max(0, countLeadingMatches(list, ({ at }) => at <= time) - 1)
}
