import { t } from '#core/i18n/translate.ts'
import type { LineParseResult, TraceEventKind, TraceLineReader } from '../events/parsed-line.ts'
import { convertEtcdMessage } from './etcd-messages.ts'
import { JsonFieldReader } from './fields.ts'
import { LogReconstructor } from './log-reconstructor.ts'

/** Reads the state trace that etcd/raft writes when built with the `with_tla` tag. */
export class EtcdStateTraceReader implements TraceLineReader {
  private readonly logs = new LogReconstructor()

  readonly json = (object: object): LineParseResult => {
    const line = new JsonFieldReader(object)
    const event = line.inside('event')
    const state = event?.inside('state')
    const node = event?.text('nid')
    if (event === undefined || state === undefined || node === undefined)
      return isOrdinaryLogLine(line) ? null : { why: t('The line has no server state.') }
    const [term, commit] = [state.number('term'), state.number('commit')]
    const [role, vote] = [event.text('role'), state.text('vote')]
    const kind = eventKindOf(event.text('name') ?? '')
    const body = event.inside('msg')
    const message = body === undefined ? null : this.readMessage(body)
    const peer = findPeer(node, kind, body)
    const acknowledged = kind === 'send' && message?.kind === 'AppendEntriesReply' ? message.match : 0
    const lastIndex = event.number('log')
    const log = this.logs.update({
      node,
      term,
      lastIndex,
      isLeader: role === 'StateLeader',
      matchIndex: Math.max(commit ?? 0, acknowledged ?? 0),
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
        vote: vote === '0' ? null : vote,
        members: votersOf(event.get('conf')),
      },
      isLoggedBeforeHandling: true,
      peer,
      // The entries are looked up again, because this line may be the first to show them in the leader's log.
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

/** etcd's logger can write its other messages to the same file. */
const isOrdinaryLogLine = (line: JsonFieldReader): boolean =>
  line.has('level') && line.text('tag') !== 'trace'

/** Returns the other server of a message. Self-addressed ones acknowledge completed disk writes and have none. */
function findPeer(node: string, kind: TraceEventKind, body: JsonFieldReader | undefined): string | null {
  const other = body?.text(kind === 'send' ? 'to' : 'from')
  return other === undefined || other === node ? null : other
}

/** A message that involves no other server only shows the state. */
const kindWithoutPeer = (kind: TraceEventKind): TraceEventKind =>
  kind === 'send' || kind === 'recv' ? 'state' : kind

function eventKindOf(name: string): TraceEventKind {
  if (name.startsWith('Send')) return 'send'
  if (name.startsWith('Receive')) return 'recv'
  if (name === 'InitState') return 'start'
  return name === 'BecomeCandidate' ? 'timeout' : 'state'
}

/** `conf` is `[voters, outgoing voters]`. The second list is empty unless the configuration is joint. */
function votersOf(conf: unknown): string[] | null | undefined {
  if (!Array.isArray(conf)) return undefined
  const [voters, outgoing] = conf
  return Array.isArray(voters) && !outgoing?.length ? voters.map(String) : null
}
