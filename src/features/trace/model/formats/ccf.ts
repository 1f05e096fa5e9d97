import { t } from '#core/i18n/translate.ts'
import { isJsonObject } from '#core/scenario/encoding/codec.ts'
import type {
  LineParseResult,
  RecordedEntryId,
  TraceLineReader,
  TraceMessage,
} from '../events/parsed-line.ts'
import { JsonFieldReader } from './fields.ts'
import { LogReconstructor } from './log-reconstructor.ts'

/** Reads the `raft_trace` lines of CCF (https://github.com/microsoft/CCF), which calls a term a view. */
export class CcfTraceReader implements TraceLineReader {
  private readonly logs = new LogReconstructor()

  readonly json = (object: object): LineParseResult => {
    const line = new JsonFieldReader(object)
    const tag = line.text('tag')
    if (tag !== 'raft_trace') return tag === undefined ? { why: t('This is not a raft_trace line.') } : null
    const event = line.inside('msg')
    const state = event?.inside('state')
    const node = state?.text('nodeid')
    if (event === undefined || state === undefined || node === undefined)
      return { why: t('The line has no server state.') }
    const packet = event.inside('packet')
    const [term, lastIndex] = [state.number('currentview'), state.number('lastidx')]
    const name = event.text('function') ?? ''
    const kind = name === 'add_configuration' && term === 0 && lastIndex === 0 ? 'start' : eventKindOf(name)
    const commit = state.number('commitidx')
    const role = state.text('leadershipstate')?.replace(/^(None|Retired)$/, 'Follower')
    const isAccepted = kind === 'send' && packet?.text('success') === 'OK'
    const matchIndex = Math.max(commit ?? 0, (isAccepted && packet.number('lastlogidx')) || 0)
    const log = this.logs.update({ node, term, lastIndex, isLeader: role === 'Leader', matchIndex })
    // Elections compare logs only up to the last signature, so logs that extend beyond it cannot be checked.
    const isComparable = event.number('committableindices') === lastIndex
    return {
      node,
      event: kind,
      at: line.number('hts') ?? null,
      state: { term, role, commit, log, members: votersOf(event) },
      isLoggedBeforeHandling: true,
      peer: event.text('tonodeid', 'fromnodeid') ?? null,
      message: packet === undefined ? null : this.readMessage(packet, isComparable),
      reply: null,
      id: null,
      index: null,
      command: null,
    }
  }

  private readMessage(packet: JsonFieldReader, isComparable: boolean): TraceMessage {
    const term = packet.number('term') ?? null
    const name = packet.text('msg') ?? ''
    switch (name) {
      case 'raft_request_vote': {
        const last = readEntryId(packet, 'lastcommittableidx', 'termoflastcommittableidx')
        return { kind: 'RequestVote', term, last: isComparable ? last : null }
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
        return { kind: 'Other', name, term, isKnown: true }
    }
  }
}

const readEntryId = (packet: JsonFieldReader, index: string, term: string): RecordedEntryId => ({
  index: packet.number(index) ?? 0,
  term: packet.number(term) ?? 0,
})

/** Returns the voters if exactly one configuration is active, and `undefined` if the line lists none. */
function votersOf(event: JsonFieldReader): string[] | null | undefined {
  const active = event.get('configurations')
  if (!Array.isArray(active)) return undefined
  const nodes: unknown = active[0]?.nodes
  const isStable = active.length === 1 && !event.has('newconfiguration')
  return isStable && isJsonObject(nodes) ? Object.keys(nodes) : null
}

function eventKindOf(name: string) {
  if (name.startsWith('send_')) return 'send'
  if (name.startsWith('recv_')) return 'recv'
  return name === 'become_candidate' ? 'timeout' : 'state'
}
