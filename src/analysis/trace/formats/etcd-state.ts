import type { LineParseResult, RecordedServerState, TraceEventKind } from '../parsed-line.ts'
import { convertEtcdMessage, type EtcdMessage } from './etcd-messages.ts'
import { JsonFieldReader } from './fields.ts'
import type { TraceFormat, TraceLineReader } from './format.ts'
import { LogReconstructor } from './log-reconstructor.ts'
import { parseRaftRole } from './native.ts'

/** Parses the state trace that etcd/raft writes when built with the `with_tla` tag. */
export const ETCD_STATE_TRACE_FORMAT: TraceFormat = {
  name: 'etcd/raft state trace',
  create: () => new EtcdStateReader(),
}

class EtcdStateReader implements TraceLineReader {
  private readonly logs = new LogReconstructor()

  readonly json = (object: object): LineParseResult => {
    const line = new JsonFieldReader(object)
    const about = line.inside('event')
    const state = about?.inside('state')
    const node = about?.text('nid')
    if (about === undefined || state === undefined || node === undefined)
      return line.text('tag') === 'trace' || !line.has('level') ? { why: 'It has no state.' } : null
    // Unix time in fractional seconds.
    const seconds = line.number('ts')
    return this.read(node, about, state, seconds === undefined ? null : Math.round(seconds * 1e6))
  }

  private read(
    node: string,
    about: JsonFieldReader,
    state: JsonFieldReader,
    at: number | null,
  ): LineParseResult {
    const name = about.text('name') ?? ''
    const term = state.number('term') ?? 0
    const role = parseRaftRole(about.text('role')) ?? 'follower'
    const vote = state.text('vote')
    const message = about.inside('msg')
    const sent = message === undefined ? null : messageOf(message)
    const told: RecordedServerState = {
      term,
      role,
      vote: vote === undefined || vote === '0' ? null : vote,
      commit: state.number('commit') ?? 0,
      ...this.logs.after({ node, last: about.number('log') ?? 0, term, isLeader: role === 'leader' }),
    }
    const entries = this.logs.sent(sent?.term ?? 0, sent?.index ?? 0, message?.number('entries') ?? 0)
    const said = sent === null ? null : convertEtcdMessage(sent, entries)
    const event = eventOf(name)
    const isAccepted = event === 'send' && said?.kind === 'AppendEntriesReply' && said.success
    const other = event === 'send' ? sent?.to : sent?.from
    // Self-addressed messages acknowledge completed disk writes.
    const peer = other === undefined || other === node ? null : other
    return {
      node,
      event: peer === null && (event === 'send' || event === 'recv') ? 'state' : event,
      at,
      state: isAccepted ? { ...told, ...this.logs.agree(node, term, sent?.index ?? 0) } : told,
      early: true,
      peer,
      message: peer === null ? null : said,
      reply: null,
      id: null,
      index: null,
      command: null,
    }
  }
}

function eventOf(name: string): TraceEventKind {
  if (name.startsWith('Send')) return 'send'
  if (name.startsWith('Receive')) return 'recv'
  if (name === 'InitState') return 'start'
  return name === 'BecomeCandidate' ? 'timeout' : 'state'
}

const messageOf = (message: JsonFieldReader): EtcdMessage => ({
  type: message.text('type') ?? '',
  from: message.text('from') ?? '',
  to: message.text('to') ?? '',
  term: message.number('term') ?? 0,
  logTerm: message.number('logterm') ?? 0,
  index: message.number('index') ?? 0,
  commit: message.number('commit') ?? 0,
  reject: message.get('reject') === true,
})
