// Reads the text output of etcd/raft as a trace. Ordinary output has only lines such as the first one below. The
// library's tests also print headings, and under them each server's messages and its Ready structs. A Ready is a batch
// of state, entries and messages that the library hands to the application to store and send.
//
//   INFO 1 became candidate at term 2
//   > 1 handling Ready
//     HardState Term:2 Vote:1 Commit:2
//     Messages:
//     1->2 MsgVote Term:2 Log:1/3
//   > 2 receiving messages
//     1->2 MsgVote Term:2 Log:1/3
//
// An entry is written as term/index. Each kind of line has a pattern and a method that reads the pattern's groups.
// Up to version 3.0, the lines about votes have other words, such as `voted for` instead of `cast MsgVote for`.

import { foldTyped } from '#core/base/fold-typed.ts'
import { t } from '#core/i18n/translate.ts'
import type {
  LineParseResult,
  ParsedTraceLine,
  RecordedLog,
  RecordedServerState,
  TraceEventKind,
  TraceLineReader,
} from '../events/parsed-line.ts'
import { convertEtcdMessage, findRpcKind, NO_SERVER_ID } from './etcd-messages.ts'
import { isAboutRaft, isRemark } from './etcd-other-lines.ts'
import { coerceToString } from './fields.ts'
import { parseLogTime } from './log-time.ts'

// Lines can be megabytes long, so every pattern must fail in linear time: `\b` keeps a search from restarting inside a
// word, and the `s` flag keeps `.*$` from failing at a stray carriage return.

/** `1->2 MsgApp Term:2 Log:1/3 Commit:2`, which may follow a prefix such as a timestamp, but not `dropped:` */
const MESSAGE =
  /(?:^|(?<!dropped:)\s)(?<from>\w+)->(?<to>\w+) (?<type>Msg\w+) Term:(?<term>\d+) Log:(?<logTerm>\d+)\/(?<index>\d+)(?<tail>.*)$/s
/** `2/4 EntryNormal "x"` */
const ENTRY = /^(?<term>\d+)\/(?<index>\d+) Entry\w+ ?(?<command>.*)$/s
/** `HardState Term:2 Vote:1 Commit:2` */
const HARD_STATE = /^HardState Term:(?<term>\d+)(?: Vote:(?<vote>\w+))? Commit:(?<commit>\d+)/
/** `> 1 handling Ready`, or a test's command such as `process-ready 1` or `deliver-msgs 1 2` */
const HEADING =
  /^(?:> (?<node>\w+) (?<activity>[\w ]+)|process-(?:ready|append-thread) (?<processedNode>\w+)|(?<delivery>deliver-msgs) .*)$/
/** `Snapshot Index:11 Term:1` */
const STORED_SNAPSHOT = /^Snapshot Index:(?<index>\d+) Term:(?<logTerm>\d+)/
/** `1 became leader at term 2` */
const ROLE_CHANGE = /\b(?<node>\w+) became (?<role>follower|(?:pre-)?candidate|leader) at term (?<term>\d+)$/
/** `1 stepped down to follower since quorum is not active` */
const QUORUM_LOST = /\b(?<node>\w+) stepped down to follower since quorum is not active$/
/** `1 lost leader 2 at term 3`, or `1 changed leader from 2 to 3 at term 3` */
const LEADER_LOST =
  /\b(?<node>\w+) (?:lost leader|changed leader from) (?<leader>\w+) (?:to \w+ )?at term \d+$/
/** `newRaft 1 [peers: [1,2], term: 1, commit: 2, applied: 2, lastindex: 3, lastterm: 1]` */
const START =
  /newRaft (?<node>\w+) \[peers: \[[^[\]]*\], term: (?<term>\d+), commit: (?<commit>\d+), (?:applied: \d+, )?lastindex: (?<index>\d+), lastterm: (?<logTerm>\d+)\]$/
/** `3 [commit: 11, lastindex: 11, lastterm: 1] restored snapshot [index: 11, term: 1]`, or with only `commit` */
const RESTORED_SNAPSHOT =
  /\b(?<node>\w+) \[commit: (?<commit>\d+)(?<isFull>, lastindex: \d+, lastterm: \d+)?\] restored snapshot \[index: (?<index>\d+), term: (?<logTerm>\d+)\]$/
/** `1 [logterm: 1, index: 3] sent MsgVote request to 2 at term 2` */
const VOTE_REQUEST_SENT =
  /\b(?<node>\w+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+)\] sent (?:MsgVote|vote) request to (?<peer>\w+) at term (?<term>\d+)$/
/** `a1 [logterm: 3, index: 9, vote: 0] cast MsgVote for b2 [logterm: 3, index: 9] at term 4` */
const VOTE_DECISION =
  /\b(?<node>\w+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+), vote: (?<vote>\w+)\] (?:(?<grant>cast MsgVote|voted) for|rejected (?:MsgVote|(?<isOldRejection>vote)) from) (?<peer>\w+) \[logterm: (?<peerTerm>\d+), index: (?<peerIndex>\d+)\] at term (?<term>[\da-f]+)$/
/** `1 received MsgVoteResp rejection from 2 at term 2` */
const VOTE_REPLY_RECEIVED =
  /\b(?<node>\w+) received (?:MsgVoteResp|vote) (?<rejection>rejection )?from (?<peer>\w+) at term (?<term>\d+)$/
/** `1 [term: 3] received a MsgVote message with higher term from 2 [term: 4]`, or `ignored` with a `lower` term */
const OTHER_TERM_RECEIVED =
  /\b(?<node>\w+) \[term: (?<term>\d+)\] \w+ a (?<type>Msg\w+) message with \w+ term from (?<peer>\w+) \[term: (?<peerTerm>\d+)\]$/
/** `1: StateLeader (Voter) Term:2 Lead:1`, which tests print even when logging is off */
const STATUS = /^(?<node>\w+): State(?<role>\w+) \([\w-]+\) Term:(?<term>\d+) /
/** `dropped: 1->2 MsgApp Term:2 Log:1/3`, which shows that server 1 leads term 2 even when logging is off */
const DROPPED_APPEND = /^dropped: (?<node>\w+)->\w+ MsgApp Term:(?<term>\d+) /
/** `1 switched to configuration voters=(1 2 3)`, which continues with `&&(1 2)` if the configuration is joint */
const CONFIGURATION = /\b(?<node>\w+) switched to configuration voters=\((?<ids>[\d ]{0,2000})\)(?<joint>&&)?/

/** All of a line up to the quoted command of an entry, which is the user's text. */
const BEFORE_COMMAND = /^.*?(?= Entry\w+ "|$)/s

/** Few lines need folding, and folding them all would slow down a long log by half. */
const NON_ASCII = /[\u0080-\uffff]/

/** How much of the end of a line the report quotes. The start has only the logger's prefix. */
const MAX_QUOTED_LENGTH = 160

/** The named groups of a match. */
type Groups = Readonly<Record<string, string>>

/** What the lines so far have shown about a server. */
interface ServerMemory {
  /** 0 until a line shows the term. */
  term: number
  commit: number
  members: string[] | null
  /** The known part of the log: the entries after `base`, up to `last`. */
  log: { readonly base: number; readonly last: number; readonly lastTerm: number } | null
  /** Whether logging was switched off, or a line was not understood, since the server's last event. */
  followsGap: boolean
  /** Whether the server's last line is `became follower`. */
  hasJustBecomeFollower: boolean
  /**
   * The state on the first line of a server whose log begins in mid-run, for later lines to complete. It is `null` once
   * the server has started or campaigned, and `undefined` before its first line.
   */
  openingState?: RecordedServerState | null
}

/** Parses the lines of one etcd/raft trace, which it must be given in order. */
export class EtcdLogReader implements TraceLineReader {
  hasSeenFormat = false
  private readonly servers = new Map<string, ServerMemory>()
  /** The server named in the current heading. */
  private headingNode: string | null = null
  /** Whether the messages under the current heading are being received, rather than sent. */
  private isReceiving = false
  /** The current list within a Ready, such as `Entries:`. */
  private list = ''
  /** Whether this is the output of a test. Ordinary output has no headings, and does not show appended entries. */
  private hasHeadings = false
  /**
   * A commit index that is not reported yet. A Ready prints its commit index before the entries that the index covers.
   * Reporting it after those entries keeps the server from seeming to commit entries that it lacks.
   */
  private deferredCommit: { readonly node: string; readonly commit: number } | null = null
  /** The time of the current line in µs, if its logger wrote one. */
  private at: number | null = null

  /** Parses a line that is a JSON object. Structured loggers wrap the usual text in its `msg` field. */
  readonly json = (object: object): LineParseResult => {
    const fields = object as Readonly<Record<string, unknown>>
    const message = coerceToString(fields['msg'])
    if (message === undefined) return this.readOtherLine(JSON.stringify(object), {})
    return this.readText(message.trim(), fields)
  }

  /**
   * Parses a line of plain text, which may have been copied from a terminal or a web page. Returns `null` if there is
   * nothing to report.
   */
  readonly text = (line: string): LineParseResult =>
    this.readText(NON_ASCII.test(line) ? line.replace(BEFORE_COMMAND, foldTyped) : line)

  /** Unless the `fields` of a JSON line give the time, it is looked for in front of what etcd/raft printed. */
  private readText(line: string, fields: Readonly<Record<string, unknown>> = {}): LineParseResult {
    if (/^\w+:$/.test(line)) this.list = line
    if (line === 'log-level none') this.forgetServerStates()
    for (const [pattern, read] of this.patterns) {
      const match = pattern.exec(line)
      if (match?.groups === undefined) continue
      this.hasSeenFormat = true
      this.at = parseLogTime(fields['ts'] ?? fields['time'] ?? line.slice(0, match.index))
      return read(match.groups)
    }
    // The line matches no pattern. If it is outside a list of entries, a commit index no longer has to wait for them.
    const isListingEntries = this.list === 'Entries:'
    return this.readOtherLine(line, fields) ?? (isListingEntries ? null : this.reportDeferredCommit())
  }

  /** Returns an error for a line that matches no pattern but may matter, and otherwise `null`. */
  private readOtherLine(line: string, fields: Readonly<Record<string, unknown>>): LineParseResult {
    if (!isAboutRaft(line, fields)) return null
    if (isRemark(line)) {
      this.hasSeenFormat ||= !line.startsWith('#')
      return null
    }
    // The line may have changed the state of its server, which is the first that it names.
    const node = line.split(/\s/).find((word) => this.servers.has(word))
    if (node !== undefined)
      Object.assign(this.memoryOf(node), { term: 0, log: null, followsGap: true, openingState: null })
    const text = line.length > MAX_QUOTED_LENGTH ? `…${line.slice(-MAX_QUOTED_LENGTH)}` : line
    return {
      why: t(/* id: etcdLineNotUnderstood */ 'This line about Raft was not understood: “{text}”', { text }),
    }
  }

  private readonly patterns: readonly (readonly [RegExp, (groups: Groups) => LineParseResult])[] = [
    [HEADING, (groups) => this.readHeading(groups)],
    [MESSAGE, (groups) => this.readMessage(groups)],
    [ENTRY, (groups) => this.readEntry(groups)],
    [HARD_STATE, (groups) => this.readHardState(groups)],
    [
      STORED_SNAPSHOT,
      (groups) => (this.headingNode === null ? null : this.readSnapshot(this.headingNode, groups)),
    ],
    [RESTORED_SNAPSHOT, (groups) => this.readRestoredSnapshot(groups)],
    [ROLE_CHANGE, (groups) => this.readRoleChange(groups)],
    [START, (groups) => this.readStart(groups)],
    [VOTE_REQUEST_SENT, (groups) => this.readVoteRequest(groups)],
    [VOTE_DECISION, (groups) => this.readVote(groups)],
    [VOTE_REPLY_RECEIVED, (groups) => this.readVoteReply(groups)],
    [OTHER_TERM_RECEIVED, (groups) => this.readOtherTerm(groups)],
    [QUORUM_LOST, (groups) => this.readQuorumLost(groups)],
    [LEADER_LOST, (groups) => this.readLeaderLost(groups)],
    [STATUS, (groups) => this.readStatus(groups)],
    [DROPPED_APPEND, (groups) => this.readStatus({ ...groups, role: 'leader' })],
    [CONFIGURATION, (groups) => this.readConfiguration(groups)],
  ]

  /** Forgets the servers' states when a test switches logging off, since they can then change unseen. */
  private forgetServerStates(): void {
    for (const server of this.servers.values())
      Object.assign(server, { term: 0, members: null, log: null, followsGap: true })
  }

  private readHeading({ node, activity, processedNode, delivery }: Groups): LineParseResult {
    this.headingNode = node ?? processedNode ?? null
    this.isReceiving = activity === 'receiving messages' || delivery !== undefined
    this.list = ''
    this.hasHeadings = true
    return this.reportDeferredCommit()
  }

  private readMessage({ from = '', to = '', type = '', tail = '', ...groups }: Groups): LineParseResult {
    // Skip local messages: those for storage threads, and self-addressed write acknowledgments.
    if (from === to || from.endsWith('Thread') || to.endsWith('Thread')) return null
    const term = Number(groups['term'])
    const entries = [...tail.matchAll(/\b(\d+)\/\d+ Entry/g)].map(([, entryTerm]) => ({
      term: Number(entryTerm),
      command: null,
    }))
    const message = convertEtcdMessage({
      type,
      term,
      logTerm: Number(groups['logTerm']),
      index: Number(groups['index']),
      commit: Number(/ Commit:(\d+)/.exec(tail)?.[1] ?? 0),
      reject: tail.includes(' Rejected'),
      // Recent versions print long lists of entries on the following lines.
      entries: tail.endsWith('Entries:[') ? null : entries,
    })
    if (this.isReceiving) return { ...this.createLine(to, 'recv', {}), peer: from, message }
    // A sent message shows the sender's term only if that term is higher than the known one, because a message can be
    // sent after its term has ended. A PreVote never does, because it names a term that has not begun.
    const isNewTerm = term > this.memoryOf(from).term && !type.startsWith('MsgPreVote')
    const role = message.kind === 'AppendEntries' ? 'leader' : undefined
    return { ...this.createLine(from, 'send', isNewTerm ? { term, role } : {}), peer: to, message }
  }

  private readEntry({ term: termText, index: indexText, command }: Groups): LineParseResult {
    if (this.headingNode === null || this.list !== 'Entries:') return null
    const server = this.memoryOf(this.headingNode)
    const [index, term] = [Number(indexText), Number(termText)]
    // Report the log from `index` on, which is this one entry.
    const suffix = { from: index, entries: [{ term, command: command || null }], length: 1 }
    const { log } = server
    const continuesKnownLog = log !== null && index > log.base && index <= log.last + 1
    server.log = { base: continuesKnownLog ? log.base : index - 1, last: index, lastTerm: term }
    // `previousTerm: 0` marks all earlier entries, and their terms, as unknown.
    return this.createLine(this.headingNode, 'state', {
      log: continuesKnownLog ? suffix : { ...suffix, previousTerm: 0 },
    })
  }

  private readHardState({ term, vote, commit }: Groups): LineParseResult {
    if (this.headingNode === null) return null
    const state = { term: Number(term), vote: vote ?? null, commit: Number(commit) }
    if (state.commit <= this.memoryOf(this.headingNode).commit)
      return this.createLine(this.headingNode, 'state', state)
    this.deferredCommit = { node: this.headingNode, commit: state.commit }
    return this.createLine(this.headingNode, 'state', { ...state, commit: undefined })
  }

  private reportDeferredCommit(): LineParseResult {
    const deferred = this.deferredCommit
    this.deferredCommit = null
    return deferred && this.createLine(deferred.node, 'state', { commit: deferred.commit })
  }

  private readRestoredSnapshot({ node = '', isFull, ...groups }: Groups): LineParseResult {
    // Since version 3.4, the short form only repeats the full one.
    const isRepeat = isFull === undefined && this.memoryOf(node).log?.base === Number(groups['index'])
    return isRepeat ? null : this.readSnapshot(node, groups)
  }

  private readSnapshot(node: string, groups: Groups): LineParseResult {
    const snapshot = { index: Number(groups['index']), term: Number(groups['logTerm']) }
    this.memoryOf(node).log = { base: snapshot.index, last: snapshot.index, lastTerm: snapshot.term }
    // Replace the whole log instead of a suffix.
    const emptyLog = { from: null, entries: [], length: 0 }
    return this.createLine(node, 'state', { snapshot, log: emptyLog, commit: snapshot.index })
  }

  private readRoleChange({ node = '', role, term }: Groups): LineParseResult {
    // A new server prints this before its `newRaft` line.
    if (role === 'follower' && term === '0') return null
    const server = this.memoryOf(node)
    // Ordinary output does not show appended entries, so it knows a log only from a line about the current role.
    if (!this.hasHeadings) server.log = null
    if (role === 'candidate')
      return this.createLine(node, 'timeout', { term: Number(term), role, vote: node })
    // A leader that loses its quorum keeps its term, which only this line shows.
    if (server.openingState?.role === 'leader' && server.openingState.term === undefined)
      Object.assign(server.openingState, { term: Number(term) })
    const entersNewTerm = server.term > 0 && Number(term) > server.term
    const line = this.createLine(node, 'state', {
      term: Number(term),
      role,
      vote: entersNewTerm ? null : undefined,
    })
    server.hasJustBecomeFollower = role === 'follower'
    return line
  }

  private readQuorumLost({ node = '' }: Groups): LineParseResult {
    const line = this.createLine(node, 'state', {})
    this.revealLeader(node)
    return { ...line, hasLostQuorum: true }
  }

  private readLeaderLost({ node = '', leader }: Groups): null {
    if (leader === node) this.revealLeader(node)
    return null
  }

  /** Notes that a server has been the leader. If no line shows its election, it already was at its first line. */
  private revealLeader(node: string): void {
    const { openingState } = this.memoryOf(node)
    if (openingState && openingState.role === undefined) Object.assign(openingState, { role: 'leader' })
  }

  private readStatus({ node = '', role, term }: Groups): LineParseResult {
    return Number(term) > this.memoryOf(node).term
      ? this.createLine(node, 'state', { term: Number(term), role })
      : null
  }

  private readStart({ node = '', term, commit, ...groups }: Groups): LineParseResult {
    const server = this.memoryOf(node)
    // A starting server first prints that it became a follower in its saved term, which is no event of its own.
    const replacesPrevious = server.hasJustBecomeFollower && server.term === Number(term)
    server.log = null
    const log = this.readLastEntry(node, groups)
    const state = { term: Number(term), role: 'follower', commit: Number(commit), log }
    return { ...this.createLine(node, 'start', state), replacesPrevious }
  }

  private readVoteRequest({ node = '', peer = '', term, ...groups }: Groups): LineParseResult {
    // A test also prints the message itself, which `readMessage` reads.
    if (this.hasHeadings) return null
    const entryId = { index: Number(groups['index']), term: Number(groups['logTerm']) }
    const message = { kind: 'RequestVote', term: Number(term), last: entryId } as const
    const state = { term: message.term, role: 'candidate', log: this.readLastEntry(node, groups) }
    return { ...this.createLine(node, 'send', state), peer, message }
  }

  private readVote({
    node = '',
    peer = '',
    grant,
    isOldRejection,
    vote,
    ...groups
  }: Groups): LineParseResult {
    const granted = grant !== undefined
    // A candidate of version 2.0 prints its term in hexadecimal here.
    const knownTerm = this.memoryOf(node).term
    const isHexadecimal = isOldRejection !== undefined && groups['term'] === knownTerm.toString(16)
    const term = isHexadecimal ? knownTerm : Number(groups['term'])
    const last = { index: Number(groups['peerIndex']), term: Number(groups['peerTerm']) }
    // A test's output shows each appended entry, so a log that is already known needs no update.
    const log = this.hasHeadings && this.memoryOf(node).log ? undefined : this.readLastEntry(node, groups)
    const earlierVote = vote === NO_SERVER_ID ? null : vote
    return {
      ...this.createLine(node, 'recv', { term, log, vote: granted ? peer : earlierVote }),
      peer,
      // The request is from the server's own term, because etcd ignores an older one. A test has printed it already, and
      // may hide the leader for whose sake it is rejected, so there the missing term keeps a rejection from being judged.
      message: { kind: 'RequestVote', term: granted || !this.hasHeadings ? term : null, last },
      reply: { kind: 'RequestVoteReply', term, granted },
    }
  }

  private readVoteReply({ node = '', peer = '', term, rejection }: Groups): LineParseResult {
    // A test also prints the message itself, and a candidate's vote for itself is not an RPC.
    if (this.hasHeadings || peer === node) return null
    const message = {
      kind: 'RequestVoteReply',
      term: Number(term),
      granted: rejection === undefined,
    } as const
    return { ...this.createLine(node, 'recv', { term: message.term, role: 'candidate' }), peer, message }
  }

  /** Reads the message as `Other`, since the line shows only its term, and a later line may show the same message. */
  private readOtherTerm({ node = '', peer = '', type = '', term, peerTerm }: Groups): LineParseResult {
    // A test also prints the message itself.
    if (this.hasHeadings) return null
    // The term of a PreVote, or of a granted one, need not be its sender's. Only a refusal makes a server adopt it.
    const isRefusal = Number(peerTerm) > Number(term) && type === 'MsgPreVoteResp'
    const sendersTerm = type.startsWith('MsgPreVote') && !isRefusal ? null : Number(peerTerm)
    const standsFor = findRpcKind(type)
    const message = { kind: 'Other', name: type, term: sendersTerm, isKnown: true, standsFor } as const
    return { ...this.createLine(node, 'recv', { term: Number(term) }), peer, message }
  }

  private readConfiguration({ node = '', ids = '', joint }: Groups): null {
    // IDs are decimal here and hexadecimal everywhere else.
    const voters = (ids.match(/\d+/g) ?? []).map((id) => BigInt(id).toString(16))
    this.memoryOf(node).members = joint === undefined ? voters : null
    return null
  }

  /**
   * Returns a log of which only the last entry's index and term are known. Returns `undefined`, for unchanged, if the
   * known log already ends with that entry.
   */
  private readLastEntry(node: string, { index, logTerm }: Groups): RecordedLog | undefined {
    const server = this.memoryOf(node)
    const [last, lastTerm] = [Number(index), Number(logTerm)]
    if (server.log?.last === last && server.log.lastTerm === lastTerm) return undefined
    server.log = { base: last, last, lastTerm }
    return { from: last + 1, previousTerm: lastTerm, entries: [], length: 0 }
  }

  private memoryOf(node: string): ServerMemory {
    const server = this.servers.get(node) ?? {
      term: 0,
      commit: 0,
      members: null,
      log: null,
      followsGap: false,
      hasJustBecomeFollower: false,
    }
    this.servers.set(node, server)
    return server
  }

  /**
   * Builds a line that shows the `given` state, and remembers its term and commit index. While the server's log is
   * unknown, the line reports the commit index as unknown too.
   */
  private createLine(node: string, event: TraceEventKind, given: RecordedServerState): ParsedTraceLine {
    const server = this.memoryOf(node)
    const { members, followsGap } = server
    Object.assign(server, {
      term: given.term ?? server.term,
      commit: given.commit ?? server.commit,
      followsGap: false,
      hasJustBecomeFollower: false,
    })
    const state = server.log === null ? { ...given, members, log: null, commit: null } : { ...given, members }
    const hasStartedOrCampaigned = event === 'start' || (given.role ?? 'follower') !== 'follower'
    if (hasStartedOrCampaigned) server.openingState = null
    else if (server.openingState === undefined) server.openingState = state
    const emptyFields = {
      peer: null,
      message: null,
      reply: null,
      id: null,
      index: null,
      command: null,
    }
    // etcd prints a message before handling it, so its effects show only on later lines.
    return { ...emptyFields, at: this.at, node, event, state, followsGap, isLoggedBeforeHandling: true }
  }
}
