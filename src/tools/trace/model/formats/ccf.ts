// Reads the `raft_trace` lines of Microsoft's Confidential Consortium Framework (https://github.com/microsoft/CCF),
// which calls a term a view. For example, on one line:
//
//   {"h_ts":"1","tag":"raft_trace","msg":{"function":"become_candidate","committable_indices":2,
//    "state":{"commit_idx":0,"current_view":2,"last_idx":2,"leadership_state":"Candidate","node_id":"0"}}}
//
// A line that sends or receives a message also has a `packet`. Keys are looked up without their underscores, so
// `current_view` is read as 'currentview'.

import { isJsonObject } from '#core/base/json.ts'
import { t } from '#core/i18n/translate.ts'
import type {
  LineParseResult,
  RecordedEntryId,
  TraceLineReader,
  TraceMessage,
} from '../events/parsed-line.ts'
import { JsonFieldReader } from './fields.ts'
import { LogReconstructor } from './log-reconstructor.ts'

/** Parses the lines of one CCF trace, which it must be given in order. */
export class CcfTraceReader implements TraceLineReader {
  /** A line gives only the log's last index, so the entries' terms are inferred. */
  private readonly logs = new LogReconstructor()

  /**
   * Parses a line that is a JSON object. Returns `null` to skip a line with another tag, and `{ why }` with an error
   * message for a line that cannot be read.
   */
  readonly json = (object: object): LineParseResult => {
    const line = new JsonFieldReader(object)
    const tag = line.text('tag')
    if (tag !== 'raft_trace') return tag === undefined ? { why: t('This is not a raft_trace line.') } : null
    const event = line.nested('msg')
    const state = event?.nested('state')
    const node = state?.text('nodeid')
    if (event === undefined || state === undefined || node === undefined)
      return { why: t('The line has no server state.') }
    const packet = event.nested('packet')
    const [term, lastIndex] = [state.number('currentview'), state.number('lastidx')]
    const functionName = event.text('function') ?? ''
    // A server that gets a configuration while it has no term and no entries has just been created.
    const isNewServer = functionName === 'add_configuration' && term === 0 && lastIndex === 0
    const kind = isNewServer ? 'start' : eventKindOf(functionName)
    const commit = state.number('commitidx')
    const role = state.text('leadershipstate')?.replace(/^(None|Retired)$/, 'Follower')
    const sendsAcknowledgment = kind === 'send' && packet?.text('success') === 'OK'
    const acknowledgedIndex = sendsAcknowledgment ? (packet.number('lastlogidx') ?? 0) : 0
    // Entries that the server has committed or acknowledges are the same as its leader's, which reveals their terms.
    const lastIndexMatchingLeader = Math.max(commit ?? 0, acknowledgedIndex)
    const log = this.logs.update({
      node,
      term,
      lastIndex,
      isLeader: role === 'Leader',
      matchIndex: lastIndexMatchingLeader,
    })
    // CCF's elections compare logs only up to the last "committable" entry, which is a signature. If the log extends
    // beyond that entry, a RequestVote's last entry is left unknown, so that the paper's comparison is not applied.
    const endsWithSignature = event.number('committableindices') === lastIndex
    return {
      node,
      event: kind,
      at: line.number('hts') ?? null,
      state: { term, role, commit, log, members: votersOf(event) },
      // CCF writes the line first, so `state` does not include the effects of this line's message.
      isLoggedBeforeHandling: true,
      peer: event.text('tonodeid', 'fromnodeid') ?? null,
      message: packet === undefined ? null : this.readMessage(packet, endsWithSignature),
      reply: null,
      id: null,
      index: null,
      command: null,
    }
  }

  private readMessage(packet: JsonFieldReader, endsWithSignature: boolean): TraceMessage {
    const term = packet.number('term') ?? null
    const name = packet.text('msg') ?? ''
    switch (name) {
      case 'raft_request_vote': {
        const last = readEntryId(packet, 'lastcommittableidx', 'termoflastcommittableidx')
        return { kind: 'RequestVote', term, last: endsWithSignature ? last : null }
      }
      case 'raft_request_vote_response':
        return { kind: 'RequestVoteReply', term, granted: packet.get('votegranted') === true }
      case 'raft_append_entries': {
        const prev = readEntryId(packet, 'previdx', 'prevterm')
        const count = Math.max(0, (packet.number('idx') ?? 0) - prev.index)
        const entries = this.logs.entriesSent(term ?? 0, prev.index, count)
        return {
          kind: 'AppendEntries',
          term,
          prev,
          entries,
          leaderCommit: packet.number('leadercommitidx') ?? null,
        }
      }
      case 'raft_append_entries_response': {
        const success = packet.text('success') === 'OK'
        return {
          kind: 'AppendEntriesReply',
          term,
          success,
          match: success ? (packet.number('lastlogidx') ?? null) : null,
        }
      }
      default:
        // This is an extension of Raft, rather than a message that could not be understood.
        return { kind: 'Other', name, term, isKnown: true }
    }
  }
}

const readEntryId = (packet: JsonFieldReader, indexKey: string, termKey: string): RecordedEntryId => ({
  index: packet.number(indexKey) ?? 0,
  term: packet.number(termKey) ?? 0,
})

/**
 * Returns the voters of the active configuration. The voters are unchanged (`undefined`) if the line has no list of
 * configurations. They are unknown (`null`) if that list is empty, and during a change.
 */
function votersOf(event: JsonFieldReader): string[] | null | undefined {
  const active = event.get('configurations')
  if (!Array.isArray(active)) return undefined
  const nodes: unknown = active[0]?.nodes
  const isStable = active.length === 1 && !event.has('newconfiguration')
  return isStable && isJsonObject(nodes) ? Object.keys(nodes) : null
}

function eventKindOf(functionName: string) {
  if (functionName.startsWith('send_')) return 'send'
  if (functionName.startsWith('recv_')) return 'recv'
  return functionName === 'become_candidate' ? 'timeout' : 'state'
}
