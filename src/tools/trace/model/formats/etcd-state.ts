// Reads the state trace that etcd/raft writes when it is built with the `with_tla` tag. For example, on one line:
//
//   {"level":"debug","ts":1.5,"tag":"trace","event":{"name":"BecomeCandidate","nid":"1",
//    "state":{"term":2,"vote":"1","commit":0},"role":"StateCandidate","log":3}}
//
// `nid` is the server, and `log` is its last index. An event that sends or receives a message also has a `msg`.

import { t } from '#core/i18n/translate.ts'
import type { LineParseResult, TraceEventKind, TraceLineReader } from '../events/parsed-line.ts'
import { convertEtcdMessage, NO_SERVER_ID } from './etcd-messages.ts'
import { JsonFieldReader } from './fields.ts'
import { LogReconstructor } from './log-reconstructor.ts'

/** Parses the lines of one state trace, which it must be given in order. */
export class EtcdStateTraceReader implements TraceLineReader {
  /** The trace shows no entries, so their terms are inferred. */
  private readonly logs = new LogReconstructor()

  readonly json = (object: object): LineParseResult => {
    const line = new JsonFieldReader(object)
    const event = line.nested('event')
    const state = event?.nested('state')
    const node = event?.text('nid')
    if (event === undefined || state === undefined || node === undefined)
      return isOrdinaryLogLine(line) ? null : { why: t('The line has no server state.') }
    const [term, commit] = [state.number('term'), state.number('commit')]
    const [role, vote] = [event.text('role'), state.text('vote')]
    const kind = eventKindOf(event.text('name') ?? '')
    const body = event.nested('msg')
    const message = body === undefined ? null : this.readMessage(body)
    const peer = findPeer(node, kind, body)
    const acknowledgedIndex = kind === 'send' && message?.kind === 'AppendEntriesReply' ? message.match : 0
    const lastIndex = event.number('log')
    const log = this.logs.update({
      node,
      term,
      lastIndex,
      isLeader: role === 'StateLeader',
      matchIndex: Math.max(commit ?? 0, acknowledgedIndex ?? 0),
    })
    const seconds = line.number('ts')
    return {
      node,
      event: peer === null ? kindWithoutPeer(kind) : kind,
      at: seconds === undefined ? null : Math.round(seconds * 1e6),
      state: {
        term,
        role,
        commit,
        log,
        vote: vote === NO_SERVER_ID ? null : vote,
        members: votersOf(event.get('conf')),
      },
      isLoggedBeforeHandling: true,
      peer,
      // Read the message again now that the log is updated: this line may be the first to show the entries it carries.
      message: peer === null || body === undefined ? null : this.readMessage(body),
      reply: null,
      id: null,
      index: null,
      command: null,
    }
  }

  private readMessage(body: JsonFieldReader) {
    const [term, index] = [body.number('term') ?? 0, body.number('index') ?? 0]
    return convertEtcdMessage({
      type: body.text('type') ?? '',
      term,
      index,
      logTerm: body.number('logterm') ?? 0,
      commit: body.number('commit') ?? 0,
      reject: body.get('reject') === true,
      entries: this.logs.entriesSent(term, index, body.number('entries') ?? 0),
    })
  }
}

/** Whether a line is one of the other messages that etcd's logger can write to the same file. */
const isOrdinaryLogLine = (line: JsonFieldReader): boolean =>
  line.has('level') && line.text('tag') !== 'trace'

/**
 * Returns the other server of a message, or `null` if there is none. A server sends messages to itself to acknowledge
 * completed disk writes.
 */
function findPeer(node: string, kind: TraceEventKind, body: JsonFieldReader | undefined): string | null {
  const peer = body?.text(kind === 'send' ? 'to' : 'from')
  return peer === undefined || peer === node ? null : peer
}

/** Turns a `send` or `recv` that involves no other server into a plain `state` event. */
const kindWithoutPeer = (kind: TraceEventKind): TraceEventKind =>
  kind === 'send' || kind === 'recv' ? 'state' : kind

function eventKindOf(name: string): TraceEventKind {
  if (name.startsWith('Send')) return 'send'
  if (name.startsWith('Receive')) return 'recv'
  if (name === 'InitState') return 'start'
  return name === 'BecomeCandidate' ? 'timeout' : 'state'
}

/**
 * Reads `conf`, which is `[voters, outgoing voters]`. Returns `null` for a joint configuration, which has outgoing
 * voters, and `undefined`, for unchanged, if the line has no `conf`.
 */
function votersOf(conf: unknown): string[] | null | undefined {
  if (!Array.isArray(conf)) return undefined
  const [voters, outgoing] = conf
  return Array.isArray(voters) && !outgoing?.length ? voters.map(String) : null
}
