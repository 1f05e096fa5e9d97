import { dequal } from 'dequal'
import type { JournalEntry } from '../cluster/call-journal.ts'
import type { CallInspection, HandlerCall, HandlerResult, SentRequest } from '../sandbox/handler-call.ts'
import { ProgramError } from '../sandbox/program-error.ts'

/** What one call of a handler did, for the caption and the editor. */
export interface CallSummary extends Omit<HandlerCall, 'start'>, Pick<CallInspection, 'ran' | 'output'> {
  /** The handler's first line, and the line that ran last. */
  readonly lines: Pick<HandlerResult['lines'], 'first' | 'last'>
  /** The fields that differ afterward, as text. */
  readonly changes: readonly { readonly name: string; readonly from: string; readonly to: string }[]
  readonly sends: readonly Pick<SentRequest, 'kind' | 'peer'>[]
  readonly applies: HandlerResult['applies']
  readonly isMissing: boolean
  readonly returned: HandlerResult['reply'] | boolean
  readonly persists: boolean
  /** A persistent field that changed again after the last call of `persist`. */
  readonly changedAfterSave: string | undefined
  readonly resetsTimer: boolean
  /** Whether it only keeps heartbeats going. */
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
  const { server, handler, args, start } = call
  const { inspection, sends, applies, reply, acceptsCommand, saved, lines } = result
  const before =
    start || previous === undefined || previous.result instanceof ProgramError ? result : previous.result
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

function listChanges(server: number, before: HandlerResult, after: HandlerResult): CallSummary['changes'] {
  const isByPeer = [before, after].every(
    ({ state, matchIndexes, inspection }) =>
      state.role === 'leader' && ![...matchIndexes, ...inspection.nextIndexes].includes(null),
  )
  const listFields = (result: HandlerResult) =>
    isByPeer ? splitIndexesByPeer(server, result) : result.inspection.fields
  const [old, log] = [before.state.log, after.state.log]
  const replaced = log.findIndex(({ term }, i) => i < old.length && old[i]?.term !== term)
  return [
    { name: `log[${replaced}].term`, from: `${old[replaced]?.term}`, to: `${log[replaced]?.term}` },
    ...listFields(after).map(({ name, value }) => ({
      name,
      from: listFields(before).find((field) => field.name === name)?.value ?? 'undefined',
      to: value,
    })),
  ].filter(({ from, to }) => from !== to)
}

/** A reply changes the indexes of one peer, which would be hard to spot among the others. */
const splitIndexesByPeer = (
  server: number,
  { inspection, matchIndexes }: HandlerResult,
): CallInspection['fields'] =>
  inspection.fields.flatMap((field) => {
    const indexes =
      field.name === 'nextIndex' ? inspection.nextIndexes : field.name === 'matchIndex' ? matchIndexes : null
    if (indexes === null) return field
    return indexes.map((index, i) => ({
      name: `${field.name}[${i + 1 < server ? i + 1 : i + 2}]`,
      value: `${index}`,
    }))
  })
