import type { LineParseResult, RecordedEntryId, RecordedServerState, TraceMessage } from '../parsed-line.ts'
import { JsonFieldReader } from './fields.ts'
import type { TraceFormat, TraceLineReader } from './format.ts'
import { LogReconstructor } from './log-reconstructor.ts'
import { parseRaftRole } from './native.ts'

/**
 * Parses the `raft_trace` lines of CCF, the Confidential Consortium Framework, in which a term is called a
 * view.
 */
export const CCF_TRACE_FORMAT: TraceFormat = {
  name: 'CCF',
  create: () => new CcfReader(),
}

class CcfReader implements TraceLineReader {
  private readonly logs = new LogReconstructor()

  readonly json = (object: object): LineParseResult => {
    const line = new JsonFieldReader(object)
    const tag = line.text('tag')
    if (tag !== 'raft_trace') return tag === undefined ? { why: 'It is no line of a raft_trace.' } : null
    const about = line.inside('msg')
    const state = about?.inside('state')
    const node = state?.text('nodeid')
    if (about === undefined || state === undefined || node === undefined) return { why: 'It has no state.' }
    return this.read(node, about, state, line.number('hts') ?? null)
  }

  private read(
    node: string,
    about: JsonFieldReader,
    state: JsonFieldReader,
    at: number | null,
  ): LineParseResult {
    const name = about.text('function') ?? ''
    const packet = about.inside('packet')
    const term = state.number('currentview') ?? 0
    const last = state.number('lastidx') ?? 0
    const role = parseRaftRole(state.text('leadershipstate')) ?? 'follower'
    const commit = state.number('commitidx')
    const message = packet === undefined ? null : this.saidOf(packet, isAllCommittable(about, last))
    const told: RecordedServerState = {
      term,
      role,
      ...(commit === undefined ? {} : { commit }),
      ...this.logs.after({ node, last, term, isLeader: role === 'leader' }),
    }
    const isAccepted = name.startsWith('send_') && message?.kind === 'AppendEntriesReply' && message.success
    return {
      node,
      event: eventOf(name),
      at,
      state: isAccepted
        ? { ...told, ...this.logs.agree(node, term, packet?.number('lastlogidx') ?? 0) }
        : told,
      early: true,
      peer: about.text('tonodeid', 'fromnodeid') ?? null,
      message,
      reply: null,
      id: null,
      index: null,
      command: null,
    }
  }

  private saidOf(packet: JsonFieldReader, isComparable: boolean): TraceMessage {
    const term = packet.number('term') ?? 0
    const name = packet.text('msg') ?? ''
    switch (name) {
      case 'raft_request_vote': {
        const last = placeIn(packet, 'lastcommittableidx', 'termoflastcommittableidx')
        return { kind: 'RequestVote', term, last: isComparable ? last : null }
      }
      case 'raft_request_vote_response':
        return { kind: 'RequestVoteReply', term, granted: packet.get('votegranted') === true }
      case 'raft_append_entries': {
        const prev = placeIn(packet, 'previdx', 'prevterm')
        const entries = this.logs.sent(
          term,
          prev.index,
          Math.max(0, (packet.number('idx') ?? 0) - prev.index),
        )
        return {
          kind: 'AppendEntries',
          term,
          prev,
          entries,
          leaderCommit: packet.number('leadercommitidx') ?? 0,
        }
      }
      case 'raft_append_entries_response':
        return { kind: 'AppendEntriesReply', term, success: packet.text('success') === 'OK' }
      default:
        return { kind: 'Other', name, term }
    }
  }
}

/**
 * CCF elections compare logs only up to the last signature, so logs that extend beyond it cannot be checked.
 */
const isAllCommittable = (about: JsonFieldReader, last: number): boolean =>
  about.number('committableindices') === last

const placeIn = (packet: JsonFieldReader, index: string, term: string): RecordedEntryId => ({
  index: packet.number(index) ?? 0,
  term: packet.number(term) ?? 0,
})

function eventOf(name: string) {
  if (name.startsWith('send_')) return 'send'
  if (name.startsWith('recv_')) return 'recv'
  return name === 'become_candidate' ? 'timeout' : 'state'
}
