import type { ClientId, LogIndex } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'

/** Tracks the log index at which each client write was first applied, to detect duplicates (§8). */
export class AppliedCommands {
  /** Keyed by client, then by the command's serial number. */
  private readonly first = new Map<ClientId, Map<number, LogIndex>>()

  /** Records an applied entry. Returns the index at which its command was applied before, or `null`. */
  add(entry: LogEntry): LogIndex | null {
    const { request, index } = entry
    if (request === null || !isWrite(entry)) return null
    const ofClient = this.forClient(request.client)
    const before = ofClient.get(request.serial)
    if (before === undefined) ofClient.set(request.serial, index)
    return before ?? null
  }

  firstOf({ request }: LogEntry): LogIndex | null {
    return request === null ? null : (this.first.get(request.client)?.get(request.serial) ?? null)
  }

  undo(entry: LogEntry): void {
    const { request, index } = entry
    if (request !== null && this.firstOf(entry) === index)
      this.forClient(request.client).delete(request.serial)
  }

  private forClient(client: ClientId): Map<number, LogIndex> {
    const found = this.first.get(client)
    if (found !== undefined) return found
    const fresh = new Map<number, LogIndex>()
    this.first.set(client, fresh)
    return fresh
  }
}

const isWrite = ({ command: { kind } }: LogEntry): boolean =>
  kind === 'Put' || kind === 'Delete' || kind === 'CompareAndSet'
