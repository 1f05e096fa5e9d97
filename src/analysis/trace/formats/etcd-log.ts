import type {
  LineParseResult,
  ParsedTraceLine,
  RecordedServerState,
  TraceEventKind,
  TraceMessage,
} from '../parsed-line.ts'
import { convertEtcdMessage, type EtcdMessage } from './etcd-messages.ts'
import { coerceToNumber, coerceToString } from './fields.ts'
import type { TraceFormat, TraceLineReader } from './format.ts'
import { parseRaftRole } from './native.ts'

/**
 * Parses etcd/raft's plain-text log, such as `1->2 MsgApp Term:1 Log:1/3` or `INFO 1 became leader at term
 * 1`.
 */
export const ETCD_LOG_FORMAT: TraceFormat = {
  name: 'etcd/raft log',
  create: () => new EtcdLogReader(),
}

type Groups = Readonly<Record<string, string>>

// Lines can be megabytes long, so every pattern must fail in linear time: `\b` keeps a search from restarting inside a
// word, and the `s` flag keeps `.*$` from failing at a stray carriage return.

/** Allows a prefix such as a timestamp, and excludes dropped messages. */
const MESSAGE =
  /(?:^|(?<!dropped:)\s)(?<from>\w+)->(?<to>\w+) (?<type>Msg\w+) Term:(?<term>\d+) Log:(?<logTerm>\d+)\/(?<index>\d+)(?<rest>.*)$/s
const ENTRY = /^(?<term>\d+)\/(?<index>\d+) Entry\w+ ?(?<command>.*)$/s
const HARD_STATE = /^HardState Term:(?<term>\d+)(?: Vote:(?<vote>\w+))? Commit:(?<commit>\d+)/
/** A heading that names the server to which the following lines belong. */
const HEADING = /^(?:> (?<node>\w+) (?<what>receiving messages|handling Ready)|process-ready (?<alone>\w+))$/
const BECAME = /\b(?<node>\w+) became (?<role>[\w-]+) at term (?<term>\d+)$/
/** A Ready that stores a snapshot. */
const STORED = /^Snapshot Index:(?<index>\d+) Term:(?<logTerm>\d+)/
const STARTED =
  /newRaft (?<node>\w+) \[peers: \[[^[\]]*\], term: (?<term>\d+), commit: (?<commit>\d+), (?:applied: \d+, )?lastindex: (?<index>\d+), lastterm: (?<logTerm>\d+)\]$/
const RESTORED =
  /\b(?<node>\w+) \[commit: (?<commit>\d+), lastindex: \d+, lastterm: \d+\] restored snapshot \[index: (?<index>\d+), term: (?<logTerm>\d+)\]$/

class EtcdLogReader implements TraceLineReader {
  /** The server named in the current heading. */
  private node: string | null = null
  private isReceiving = false
  /** Whether the current section lists appended entries rather than committed ones. */
  private areNew = false
  /** The known range of each server's log: the entries after `base`, up to `last`. */
  private readonly known = new Map<string, { readonly base: number; readonly last: number }>()
  /** Each server's highest known term, which most lines omit. */
  private readonly terms = new Map<string, number>()

  /** Structured loggers wrap the same text in a JSON `msg` field. */
  readonly json = (object: object): LineParseResult => {
    const message = coerceToString((object as { readonly msg?: unknown }).msg)
    return message === undefined ? null : this.text(message)
  }

  readonly text = (whole: string): LineParseResult => {
    const line = whole.trim()
    const heading = HEADING.exec(line)?.groups
    if (heading !== undefined) this.begin(heading)
    if (/^\w+:$/.test(line)) this.areNew = line === 'Entries:'
    const message = MESSAGE.exec(line)?.groups
    if (message !== undefined) return this.messageIn(message)
    const entry = ENTRY.exec(line)?.groups
    if (entry !== undefined) return this.entryIn(entry)
    const hard = HARD_STATE.exec(line)?.groups
    if (hard !== undefined && this.node !== null) return this.hardStateIn(this.node, hard)
    const stored = STORED.exec(line)?.groups
    if (stored !== undefined && this.node !== null) return this.snapshotIn(this.node, stored)
    return this.newsIn(line)
  }

  private begin({ node, what, alone }: Groups): void {
    this.node = node ?? alone ?? null
    this.isReceiving = what === 'receiving messages'
    this.areNew = false
  }

  private messageIn(groups: Groups): LineParseResult {
    const { from = '', to = '', type = '', rest = '' } = groups
    // Skip local messages: those for storage threads, and self-addressed write acknowledgments.
    if (from === to || /Thread$/.test(from) || /Thread$/.test(to)) return null
    const message: EtcdMessage = {
      type,
      from,
      to,
      term: Number(groups['term']),
      logTerm: Number(groups['logTerm']),
      index: Number(groups['index']),
      commit: coerceToNumber(/ Commit:(\d+)/.exec(rest)?.[1]) ?? 0,
      reject: rest.includes(' Rejected'),
    }
    const entries = [...rest.matchAll(/\b(\d+)\/\d+ Entry/g)].map(([, term]) => ({
      term: Number(term),
      command: null,
    }))
    const node = this.isReceiving ? to : from
    const said = convertEtcdMessage(message, entries)
    // The consistency check is impossible while the server's log is unknown.
    const isKnown = this.known.has(node)
    const about = said.kind === 'AppendEntries' && !isKnown ? { ...said, prev: null } : said
    const event = this.isReceiving ? 'recv' : 'send'
    const state = this.stateBy(node, said, event)
    return { ...recorded(node, event, state), peer: this.isReceiving ? from : to, message: about }
  }

  /** Infers a server's term and role from a message that it sends or receives. */
  private stateBy(node: string, { kind, term }: TraceMessage, event: TraceEventKind): RecordedServerState {
    if (kind.startsWith('PreVote') || term === null || (event === 'recv' && kind === 'RequestVote')) return {}
    const leads = event === 'send' && kind === 'AppendEntries' && term >= (this.terms.get(node) ?? 0)
    const follows = event === 'recv' && term > (this.terms.get(node) ?? 0)
    const role = leads ? 'leader' : follows ? 'follower' : undefined
    return { term: this.reached(node, term), ...(role === undefined ? {} : { role }) }
  }

  /** Updates and returns the server's highest term. A message can be sent after its term has ended. */
  private reached(node: string, term: number): number {
    const latest = Math.max(term, this.terms.get(node) ?? 0)
    this.terms.set(node, latest)
    return latest
  }

  private hardStateIn(node: string, groups: Groups): LineParseResult {
    const [term, commit] = [Number(groups['term']), Number(groups['commit'])]
    const vote = groups['vote'] ?? null
    this.terms.set(node, term)
    const log = this.known.get(node)
    // Ignore commitIndex while the log is unknown.
    if (log === undefined) return recorded(node, 'state', { term, vote })
    return recorded(node, 'state', {
      term,
      vote,
      commit,
      ...(commit > log.last ? this.unknownTo(node, commit) : {}),
    })
  }

  /** Represents unlogged entries up to `index` as a snapshot of unknown term. */
  private unknownTo(node: string, index: number): RecordedServerState {
    this.known.set(node, { base: index, last: index })
    return { snapshot: { index, term: 0 }, log: { from: null, entries: [] } }
  }

  private snapshotIn(node: string, { index, logTerm }: Groups): LineParseResult {
    const snapshot = { index: Number(index), term: Number(logTerm) }
    this.known.set(node, { base: snapshot.index, last: snapshot.index })
    return recorded(node, 'state', { snapshot, log: { from: null, entries: [] } })
  }

  private entryIn({ term, index: at, command }: Groups): LineParseResult {
    const { node, areNew } = this
    const known = node === null ? undefined : this.known.get(node)
    if (node === null || !areNew || known === undefined) return null
    const index = Number(at)
    const log = { from: index, entries: [{ term: Number(term), command: command || null }] }
    const isNext = index > known.base && index <= known.last + 1
    const state = isNext ? { log } : { ...this.unknownTo(node, index - 1), log }
    this.known.set(node, { base: isNext ? known.base : index - 1, last: index })
    return recorded(node, 'state', state)
  }

  private newsIn(line: string): LineParseResult {
    const became = BECAME.exec(line)?.groups
    if (became !== undefined) {
      const role = parseRaftRole(became['role'])
      this.terms.set(became['node'] ?? '', Number(became['term']))
      const state = { term: Number(became['term']), ...(role === undefined ? {} : { role }) }
      return recorded(became['node'] ?? '', role === 'candidate' ? 'timeout' : 'state', state)
    }
    const started = STARTED.exec(line)?.groups
    const end = started ?? RESTORED.exec(line)?.groups
    if (end === undefined) return null
    const node = end['node'] ?? ''
    const index = Number(end['index'])
    this.known.set(node, { base: index, last: index })
    const snapshot = { index, term: Number(end['logTerm']) }
    const state = { commit: Number(end['commit']), snapshot, log: { from: null, entries: [] } }
    if (started === undefined) return recorded(node, 'state', state)
    return recorded(node, 'start', { ...state, term: Number(end['term']), role: 'follower' })
  }
}

const recorded = (node: string, event: TraceEventKind, state: RecordedServerState): ParsedTraceLine => ({
  node,
  event,
  at: null,
  state,
  early: true,
  peer: null,
  message: null,
  reply: null,
  id: null,
  index: null,
  command: null,
})
