import { dequal } from 'dequal'
import type { JournalEntry } from '../cluster/call-journal.ts'
import type {
  CallInspection,
  HandlerCall,
  HandlerResult,
  ProgramEntry,
  SentRequest,
} from '../sandbox/handler-call.ts'
import { ProgramError } from '../sandbox/program-error.ts'

/** What one call of a handler did, for the caption and the editor. `ran` lists every range of lines that ran. */
export interface CallSummary extends Omit<HandlerCall, 'start'>, Pick<CallInspection, 'ran' | 'output'> {
  /** The handler's first line, and the line that ran last. */
  readonly lines: Pick<HandlerResult['lines'], 'first' | 'last'>
  /** The fields that differ afterward, as text. */
  readonly changes: readonly { readonly name: string; readonly from: string; readonly to: string }[]
  readonly sends: readonly Pick<SentRequest, 'kind' | 'peer'>[]
  /** The entries that the handler passed to `apply`. */
  readonly applies: HandlerResult['applies']
  /** Whether the class has no such handler. */
  readonly isMissing: boolean
  /** The reply to a request, or whether `onCommand` took its command. It is `null` if the handler returned neither. */
  readonly returned: HandlerResult['reply'] | boolean
  /** Whether the handler called `persist`. */
  readonly persists: boolean
  /** A persistent field that changed again after the last call of `persist`. */
  readonly changedAfterSave: string | undefined
  readonly resetsTimer: boolean
  /** Whether the call only sent, accepted or acknowledged a heartbeat, without changing Raft's state or printing. */
  readonly isRoutine: boolean
}

const PERSISTENT_FIELDS = ['currentTerm', 'votedFor', 'log'] as const
const HEARTBEAT_HANDLERS = ['onHeartbeatTimeout', 'onAppendEntries', 'onAppendEntriesReply']

/** Summarizes a call, given the same server's call before it. Returns `null` if it ended in an error. */
export function summarizeCall(
  { call, result }: JournalEntry,
  previous: JournalEntry | undefined,
): CallSummary | null {
  if (result instanceof ProgramError) return null
  const { server, handler, args } = call
  const { inspection, sends, applies, reply, acceptsCommand, saved, lines } = result
  // Without an earlier state, the result is compared with itself and shows no changes.
  const before = findResultBefore(call, previous) ?? result
  const isUnchanged = dequal(
    [before.state, before.matchIndexes, before.inspection.nextIndexes],
    [result.state, result.matchIndexes, inspection.nextIndexes],
  )
  return {
    server,
    handler,
    args,
    lines,
    ran: inspection.ran,
    output: inspection.output,
    changes: listChanges(server, before, result),
    sends: sends.map(({ kind, peer }) => ({ kind, peer })),
    applies,
    isMissing: result.isMissing,
    returned: reply ?? acceptsCommand,
    persists: saved !== null,
    changedAfterSave: PERSISTENT_FIELDS.find((name) => saved && !dequal(saved[name], result.state[name])),
    resetsTimer: lines.timer !== undefined,
    isRoutine:
      HEARTBEAT_HANDLERS.includes(handler) &&
      isUnchanged &&
      reply?.success !== false &&
      inspection.output.length === 0,
  }
}

/** Returns the state from which a call began, or `null` if the server is just starting or its last call failed. */
function findResultBefore(call: HandlerCall, previous: JournalEntry | undefined): HandlerResult | null {
  const isStarting = call.start !== undefined
  if (isStarting || previous === undefined) return null
  return previous.result instanceof ProgramError ? null : previous.result
}

type Changes = CallSummary['changes']
type Fields = CallInspection['fields']

function listChanges(server: number, before: HandlerResult, after: HandlerResult): Changes {
  const canSplitIndexes = isLeaderWithAllIndexes(before) && isLeaderWithAllIndexes(after)
  const listFields = (result: HandlerResult) =>
    canSplitIndexes ? splitIndexesByPeer(server, result) : result.inspection.fields
  const oldFields = listFields(before)
  const fieldChanges = listFields(after)
    .map(({ name, value }) => ({
      name,
      from: oldFields.find((field) => field.name === name)?.value ?? 'undefined',
      to: value,
    }))
    .filter(({ from, to }) => from !== to)
  return [...describeFirstReplacedEntry(before.state.log, after.state.log), ...fieldChanges]
}

/** Whether the server is a leader that has a nextIndex and a matchIndex for every peer. */
const isLeaderWithAllIndexes = ({ state, matchIndexes, inspection }: HandlerResult): boolean =>
  state.role === 'leader' && ![...matchIndexes, ...inspection.nextIndexes].includes(null)

/** The fields give only the log's length, so this reports the first entry whose term has changed, if there is one. */
function describeFirstReplacedEntry(
  oldLog: readonly ProgramEntry[],
  newLog: readonly ProgramEntry[],
): Changes {
  const index = newLog.findIndex(({ term }, i) => i < oldLog.length && oldLog[i]?.term !== term)
  if (index === -1) return []
  return [{ name: `log[${index}].term`, from: `${oldLog[index]?.term}`, to: `${newLog[index]?.term}` }]
}

/**
 * Returns the fields with nextIndex and matchIndex split into one field per peer, such as `nextIndex[2]`. A reply
 * changes the indexes of only one peer, which would be hard to spot among the others.
 */
function splitIndexesByPeer(server: number, { inspection, matchIndexes }: HandlerResult): Fields {
  const split = (name: string, indexes: HandlerResult['matchIndexes']) =>
    indexes.map((index, i) => ({ name: `${name}[${getPeerId(server, i)}]`, value: `${index}` }))
  return inspection.fields.flatMap((field) => {
    if (field.name === 'nextIndex') return split(field.name, inspection.nextIndexes)
    if (field.name === 'matchIndex') return split(field.name, matchIndexes)
    return [field]
  })
}

/** Returns the ID at a position in a server's list of peers. IDs count from 1, and the list skips the server's own. */
function getPeerId(server: number, position: number): number {
  const id = position + 1
  return id < server ? id : id + 1
}
