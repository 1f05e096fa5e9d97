import type {
  LineParseResult,
  ParsedTraceLine,
  RecordedLog,
  RecordedServerState,
  TraceEventKind,
  TraceLineReader,
} from '../events/parsed-line.ts'
import { convertEtcdMessage } from './etcd-messages.ts'
import { coerceToString } from './fields.ts'

// Lines can be megabytes long, so every pattern must fail in linear time: `\b` keeps a search from restarting inside a
// word, and the `s` flag keeps `.*$` from failing at a stray carriage return.

/** Allows a prefix such as a timestamp, and excludes dropped messages. */
const MESSAGE =
  /(?:^|(?<!dropped:)\s)(?<from>\w+)->(?<to>\w+) (?<type>Msg\w+) Term:(?<term>\d+) Log:(?<logTerm>\d+)\/(?<index>\d+)(?<rest>.*)$/s
const ENTRY = /^(?<term>\d+)\/(?<index>\d+) Entry\w+ ?(?<command>.*)$/s
const HARD_STATE = /^HardState Term:(?<term>\d+)(?: Vote:(?<vote>\w+))? Commit:(?<commit>\d+)/
/** A heading that names the server to which the following lines belong. */
const HEADING =
  /^(?:> (?<node>\w+) (?<activity>[\w ]+)|process-(?:ready|append-thread) (?<only>\w+)|(?<delivery>deliver-msgs) .*)$/
const STORED_SNAPSHOT = /^Snapshot Index:(?<index>\d+) Term:(?<logTerm>\d+)/
const BECAME = /\b(?<node>\w+) became (?<role>[\w-]+) at term (?<term>\d+)$/
const STARTED =
  /newRaft (?<node>\w+) \[peers: \[[^[\]]*\], term: (?<term>\d+), commit: (?<commit>\d+), (?:applied: \d+, )?lastindex: (?<index>\d+), lastterm: (?<logTerm>\d+)\]$/
const RESTORED =
  /\b(?<node>\w+) \[commit: (?<commit>\d+), lastindex: \d+, lastterm: \d+\] restored snapshot \[index: (?<index>\d+), term: (?<logTerm>\d+)\]$/
const ASKED =
  /\b(?<node>\w+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+)\] sent MsgVote request to (?<peer>\w+) at term (?<term>\d+)$/
const VOTED =
  /\b(?<node>\w+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+), vote: (?<vote>\w+)\] (?<verb>cast|rejected) MsgVote \w+ (?<peer>\w+) \[logterm: (?<peerTerm>\d+), index: (?<peerIndex>\d+)\] at term (?<term>\d+)$/
const ANSWERED =
  /\b(?<node>\w+) received MsgVoteResp (?<rejection>rejection )?from (?<peer>\w+) at term (?<term>\d+)$/
/** What the tests print about a server, or about a dropped message, even when logging is off. */
const STATUS = /^(?<node>\w+): State(?<role>\w+) \([\w-]+\) Term:(?<term>\d+) /
const DROPPED_APPEND = /^dropped: (?<node>\w+)->\w+ MsgApp Term:(?<term>\d+) /
const CONFIGURED = /\b(?<node>\w+) switched to configuration voters=\((?<ids>[\d ]{0,2000})\)(?<joint>&&)?/

type Groups = Readonly<Record<string, string>>

/** What the lines so far have shown about a server. */
interface ServerMemory {
  term: number
  commit: number
  members: string[] | null
  /** The known part of the log: the entries after `base`, up to `last`. */
  log: { readonly base: number; readonly last: number; readonly lastTerm: number } | null
  followsGap: boolean
}

/**
 * Reads etcd/raft's text log: both ordinary lines such as `1 became leader at term 2`, and the messages and
 * Ready structs that its tests print, such as `1->2 MsgApp Term:1 Log:1/3`.
 */
export class EtcdLogReader implements TraceLineReader {
  private readonly servers = new Map<string, ServerMemory>()
  /** The server named in the current heading. */
  private node: string | null = null
  private isReceiving = false
  /** The current list within a Ready, such as `Entries:`. */
  private list = ''
  /** Ordinary logs have no headings and do not show how logs change. */
  private hasHeadings = false
  /** A Ready prints its commit index before the entries that it covers, so the index is held back. */
  private heldCommit: { readonly node: string; readonly commit: number } | null = null

  /** Structured loggers wrap the same text in a JSON `msg` field. */
  readonly json = (object: object): LineParseResult => {
    const message = coerceToString((object as { readonly msg?: unknown }).msg)
    return message === undefined ? null : this.text(message.trim())
  }

  readonly text = (line: string): LineParseResult => {
    if (/^\w+:$/.test(line)) this.list = line
    if (line === 'log-level none')
      for (const server of this.servers.values())
        Object.assign(server, { term: 0, members: null, log: null, followsGap: true })
    for (const [pattern, read] of this.patterns) {
      const groups = pattern.exec(line)?.groups
      if (groups !== undefined) return read(groups)
    }
    return this.list === 'Entries:' ? null : this.releaseCommit()
  }

  private readonly patterns: readonly (readonly [RegExp, (groups: Groups) => LineParseResult])[] = [
    [HEADING, (groups) => this.readHeading(groups)],
    [MESSAGE, (groups) => this.readMessage(groups)],
    [ENTRY, (groups) => this.readEntry(groups)],
    [HARD_STATE, (groups) => this.readHardState(groups)],
    [STORED_SNAPSHOT, (groups) => (this.node === null ? null : this.readSnapshot(this.node, groups))],
    [RESTORED, (groups) => this.readSnapshot(groups['node'] ?? '', groups)],
    [BECAME, (groups) => this.readRoleChange(groups)],
    [STARTED, (groups) => this.readStart(groups)],
    [ASKED, (groups) => this.readVoteRequest(groups)],
    [VOTED, (groups) => this.readVote(groups)],
    [ANSWERED, (groups) => this.readVoteReply(groups)],
    [STATUS, (groups) => this.readStatus(groups)],
    [DROPPED_APPEND, (groups) => this.readStatus({ ...groups, role: 'leader' })],
    [CONFIGURED, (groups) => this.readConfiguration(groups)],
  ]

  private readHeading({ node, activity, only, delivery }: Groups): LineParseResult {
    this.node = node ?? only ?? null
    this.isReceiving = activity === 'receiving messages' || delivery !== undefined
    this.list = ''
    this.hasHeadings = true
    return this.releaseCommit()
  }

  private readMessage({ from = '', to = '', type = '', rest = '', ...numbers }: Groups): LineParseResult {
    // Skip local messages: those for storage threads, and self-addressed write acknowledgments.
    if (from === to || from.endsWith('Thread') || to.endsWith('Thread')) return null
    const term = Number(numbers['term'])
    const entries = [...rest.matchAll(/\b(\d+)\/\d+ Entry/g)].map(([, of]) => ({
      term: Number(of),
      command: null,
    }))
    const message = convertEtcdMessage({
      type,
      term,
      logTerm: Number(numbers['logTerm']),
      index: Number(numbers['index']),
      commit: Number(/ Commit:(\d+)/.exec(rest)?.[1] ?? 0),
      reject: rest.includes(' Rejected'),
      // Recent versions print long lists of entries on the following lines.
      entries: rest.endsWith('Entries:[') ? null : entries,
    })
    if (this.isReceiving) return { ...this.createLine(to, 'recv', {}), peer: from, message }
    // A message can be sent after its term has ended, and a PreVote names a term that has not begun.
    const isNewTerm = term > this.server(from).term && !type.startsWith('MsgPreVote')
    const role = message.kind === 'AppendEntries' ? 'leader' : undefined
    return { ...this.createLine(from, 'send', isNewTerm ? { term, role } : {}), peer: to, message }
  }

  private readEntry({ term: termText, index: indexText, command }: Groups): LineParseResult {
    if (this.node === null || this.list !== 'Entries:') return null
    const server = this.server(this.node)
    const [index, term] = [Number(indexText), Number(termText)]
    const suffix = { from: index, entries: [{ term, command: command || null }], length: 1 }
    const base = server.log !== null && index <= server.log.last + 1 ? server.log.base : index
    server.log = { base: Math.min(base, index - 1), last: index, lastTerm: term }
    return this.createLine(this.node, 'state', {
      log: index > base ? suffix : { ...suffix, previousTerm: 0 },
    })
  }

  private readHardState({ term, vote, commit }: Groups): LineParseResult {
    if (this.node === null) return null
    const state = { term: Number(term), vote: vote ?? null, commit: Number(commit) }
    if (state.commit <= this.server(this.node).commit) return this.createLine(this.node, 'state', state)
    this.heldCommit = { node: this.node, commit: state.commit }
    return this.createLine(this.node, 'state', { ...state, commit: undefined })
  }

  private releaseCommit(): LineParseResult {
    const held = this.heldCommit
    this.heldCommit = null
    return held && this.createLine(held.node, 'state', { commit: held.commit })
  }

  private readSnapshot(node: string, groups: Groups): LineParseResult {
    const snapshot = { index: Number(groups['index']), term: Number(groups['logTerm']) }
    this.server(node).log = { base: snapshot.index, last: snapshot.index, lastTerm: snapshot.term }
    const log = { from: null, entries: [], length: 0 }
    return this.createLine(node, 'state', { snapshot, log, commit: snapshot.index })
  }

  private readRoleChange({ node = '', role, term }: Groups): LineParseResult {
    // A new server prints this before its `newRaft` line.
    if (role === 'follower' && term === '0') return null
    if (!this.hasHeadings && role !== 'candidate') this.server(node).log = null
    const isNewTerm = Number(term) > this.server(node).term && this.server(node).term > 0
    const vote = role === 'candidate' ? node : isNewTerm ? null : undefined
    return this.createLine(node, role === 'candidate' ? 'timeout' : 'state', {
      term: Number(term),
      role,
      vote,
    })
  }

  private readStatus({ node = '', role, term }: Groups): LineParseResult {
    return Number(term) > this.server(node).term
      ? this.createLine(node, 'state', { term: Number(term), role })
      : null
  }

  private readStart({ node = '', term, commit, ...last }: Groups): LineParseResult {
    this.server(node).log = null
    const log = this.readLastEntry(node, last)
    return this.createLine(node, 'start', {
      term: Number(term),
      role: 'follower',
      commit: Number(commit),
      log,
    })
  }

  private readVoteRequest({ node = '', peer = '', term, ...last }: Groups): LineParseResult {
    // With headings, the message itself is printed too.
    if (this.hasHeadings) return null
    const entryId = { index: Number(last['index']), term: Number(last['logTerm']) }
    const message = { kind: 'RequestVote', term: Number(term), last: entryId } as const
    return { ...this.createLine(node, 'send', { log: this.readLastEntry(node, last) }), peer, message }
  }

  private readVote({ node = '', peer = '', verb, vote, ...numbers }: Groups): LineParseResult {
    const [term, granted] = [Number(numbers['term']), verb === 'cast']
    const last = { index: Number(numbers['peerIndex']), term: Number(numbers['peerTerm']) }
    const log = this.hasHeadings && this.server(node).log ? undefined : this.readLastEntry(node, numbers)
    return {
      ...this.createLine(node, 'recv', { term, log, vote: granted ? peer : vote === '0' ? null : vote }),
      peer,
      // A rejection prints the server's own term, which may be higher than the request's.
      message: { kind: 'RequestVote', term: granted ? term : null, last },
      reply: { kind: 'RequestVoteReply', term, granted },
    }
  }

  private readVoteReply({ node = '', peer = '', term, rejection }: Groups): LineParseResult {
    if (this.hasHeadings || peer === node) return null
    const message = {
      kind: 'RequestVoteReply',
      term: Number(term),
      granted: rejection === undefined,
    } as const
    return { ...this.createLine(node, 'recv', {}), peer, message }
  }

  private readConfiguration({ node = '', ids = '', joint }: Groups): null {
    // IDs are decimal here and hexadecimal everywhere else.
    const voters = (ids.match(/\d+/g) ?? []).map((id) => BigInt(id).toString(16))
    this.server(node).members = joint === undefined ? voters : null
    return null
  }

  /** Returns a log of which only the last entry's index and term are known, unless more is known already. */
  private readLastEntry(node: string, { index, logTerm }: Groups): RecordedLog | undefined {
    const server = this.server(node)
    const [last, lastTerm] = [Number(index), Number(logTerm)]
    if (server.log?.last === last && server.log.lastTerm === lastTerm) return undefined
    server.log = { base: last, last, lastTerm }
    return { from: last + 1, previousTerm: lastTerm, entries: [], length: 0 }
  }

  private server(node: string): ServerMemory {
    const server = this.servers.get(node) ?? {
      term: 0,
      commit: 0,
      members: null,
      log: null,
      followsGap: false,
    }
    this.servers.set(node, server)
    return server
  }

  private createLine(node: string, event: TraceEventKind, given: RecordedServerState): ParsedTraceLine {
    const server = this.server(node)
    const { members, followsGap } = server
    Object.assign(server, {
      term: given.term ?? server.term,
      commit: given.commit ?? server.commit,
      followsGap: false,
    })
    const state = server.log === null ? { ...given, members, log: null, commit: null } : { ...given, members }
    const unused = { at: null, peer: null, message: null, reply: null, id: null, index: null, command: null }
    return { ...unused, node, event, state, followsGap, isLoggedBeforeHandling: true }
  }
}
