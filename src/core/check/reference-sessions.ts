import type { LogEntry } from '../raft/log.ts'

interface OpenSession {
  readonly usedAt: number
  readonly firstOpen: number
  readonly serials: readonly number[]
}

/** An undo record: a session's previous state, or `null` if it did not exist. */
type Change = readonly [session: number, was: OpenSession | null]

const NOTHING: readonly Change[] = []

/**
 * An independent implementation of client sessions (Thesis §6.3), which the checker uses to filter
 * duplicates.
 */
export class ReferenceSessionTable {
  private readonly open = new Map<number, OpenSession>()
  /** The undo records of each applied entry. */
  private readonly changes: (readonly Change[])[] = []

  /** Processes the next entry and returns whether its command, if any, should be applied to the store. */
  apply({ command, request, index }: LogEntry): boolean {
    if (command.kind === 'OpenSession') {
      this.changes.push(request === null ? NOTHING : this.openSession(index, command.most))
      return false
    }
    const session = request?.session ?? null
    const open = session === null ? undefined : this.open.get(session)
    if (request === null || session === null || open === undefined) {
      this.changes.push(NOTHING)
      return session === null
    }
    const { serial } = request
    if (serial < open.firstOpen) {
      this.changes.push(NOTHING)
      return false
    }
    const firstOpen = Math.max(open.firstOpen, request.firstOpen)
    const isNew = !open.serials.includes(serial)
    const serials = (isNew ? [...open.serials, serial] : open.serials).filter((one) => one >= firstOpen)
    this.open.set(session, { usedAt: index, firstOpen, serials })
    this.changes.push([[session, open]])
    return isNew
  }

  undo(): void {
    for (const [session, was] of this.changes.pop() ?? NOTHING) {
      if (was === null) this.open.delete(session)
      else this.open.set(session, was)
    }
  }

  /** Opens a session and evicts the least recently used ones. A lowered limit can evict several. */
  private openSession(index: number, maxSessions: number): Change[] {
    const byUse = [...this.open].sort(([, a], [, b]) => a.usedAt - b.usedAt)
    const evicted = byUse.slice(0, Math.max(0, byUse.length - maxSessions + 1))
    for (const [session] of evicted) this.open.delete(session)
    this.open.set(index, { usedAt: index, firstOpen: 0, serials: [] })
    return [...evicted, [index, null]]
  }
}
