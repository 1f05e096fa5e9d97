import { unreachable } from '../base/assert.ts'
import { type EntryPayload, isKeyValueCommand, type KeyValueCommand } from '../raft/commands.ts'
import type { LogEntry } from '../raft/log.ts'

/** Whether two log entries have the same index, term, command and client request. */
export function areEntriesEqual(a: LogEntry, b: LogEntry): boolean {
  if (a === b) return true
  return a.index === b.index && a.term === b.term && haveSameEntryContent(a, b)
}

/** A log of `length` entries. The first `base` are compacted, and `buffer` starts with the rest. */
interface LogSlice {
  readonly buffer: readonly LogEntry[]
  readonly base: number
  readonly length: number
}

/**
 * Whether a log contains the entry. Compacted indexes count as present, since snapshots are checked
 * separately.
 */
export function logSliceHasEntry({ buffer, base, length }: LogSlice, entry: LogEntry): boolean {
  const { index } = entry
  return index <= base || (index <= length && areEntriesEqual(buffer[index - 1 - base] as LogEntry, entry))
}

/** Whether two entries carry the same command from the same client request, ignoring index and term. */
export function haveSameEntryContent(a: LogEntry, b: LogEntry): boolean {
  if (a === b) return true
  const requestA = a.request
  const requestB = b.request
  return (
    requestA?.client === requestB?.client &&
    requestA?.serial === requestB?.serial &&
    requestA?.session === requestB?.session &&
    samePayload(a.command, b.command)
  )
}

/** Deliberately duplicates the comparison in core/raft, so that a bug there cannot hide from the checker. */
function samePayload(a: EntryPayload, b: EntryPayload): boolean {
  if (a === b) return true
  if (a.kind === 'NoOp') return b.kind === 'NoOp'
  if (a.kind === 'OpenSession') return b.kind === 'OpenSession' && a.most === b.most
  if (a.kind === 'Configuration') return b.kind === 'Configuration' && sameMembers(a, b)
  if (a.kind === 'Recorded') return b.kind === 'Recorded' && a.text === b.text
  return isKeyValueCommand(b) && sameCommand(a, b)
}

type ConfigurationPayload = Extract<EntryPayload, { kind: 'Configuration' }>

const sameMembers = (
  { configuration: a }: ConfigurationPayload,
  { configuration: b }: ConfigurationPayload,
): boolean => a.voters.join() === b.voters.join() && a.next?.join() === b.next?.join()

function sameCommand(a: KeyValueCommand, b: KeyValueCommand): boolean {
  if (a.key !== b.key) return false
  switch (a.kind) {
    case 'Put':
      return b.kind === 'Put' && a.value === b.value
    case 'Get':
    case 'Delete':
      return b.kind === a.kind
    case 'CompareAndSet':
      return b.kind === 'CompareAndSet' && a.expected === b.expected && a.value === b.value
    default:
      return unreachable(a)
  }
}
