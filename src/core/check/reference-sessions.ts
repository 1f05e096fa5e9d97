import type { LogEntry } from '../raft/log.ts'

interface OpenSession {
  readonly usedAt: number
  readonly firstOpen: number
  readonly serials: readonly number[]
}

/** What a session was before an entry; `null` if that entry opened it. */
type Change = readonly [session: number, was: OpenSession | null]

const NOTHING: readonly Change[] = []

/** What each settled entry does to the clients' sessions (D 6.3), told by its own reading. */
export class ReferenceSessionTable {
  private readonly open = new Map<number, OpenSession>()
  /** What each entry has changed, to be taken back. */
  private readonly changes: (readonly Change[])[] = []

  /** Takes in the next entry. Whether its command, if it has one, is to be applied. */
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

  /** Those that were not used for longest go where there are too many; the bound may have been lowered since. */
  private openSession(index: number, maxSessions: number): Change[] {
    const byUse = [...this.open].sort(([, a], [, b]) => a.usedAt - b.usedAt)
    const evicted = byUse.slice(0, Math.max(0, byUse.length - maxSessions + 1))
    for (const [session] of evicted) this.open.delete(session)
    this.open.set(index, { usedAt: index, firstOpen: 0, serials: [] })
    return [...evicted, [index, null]]
  }
}
