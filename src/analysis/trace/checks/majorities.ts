import type { ServerId } from '../../../core/base/ids.ts'
import type { LogEntry } from '../../../core/raft/model/log.ts'
import type { TraceEvent } from '../event.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import type { TraceCheckContext } from './context.ts'
import { type InferredMembership, inferMembership } from './membership.ts'
import type { SendReceivePairing } from './message-pairing.ts'
import type { TraceRuleViolation } from './problem.ts'
import { logMatchesAt, nodeIndexToServerId, type RecordedCluster } from './recorded-cluster.ts'

/** Checks that every election win and every commit is backed by a majority (Raft §5.2, §5.3). */
export class MajorityChecker {
  private readonly members: InferredMembership
  /** The known voters, keyed by term and candidate. */
  private readonly votes = new Map<string, Set<ServerId>>()
  /** The events of each server. */
  private readonly lines: TraceEvent[][] = []
  /** For each leader, its log length after each change and the line number of that change. */
  private readonly grown: { readonly last: number; readonly line: number }[][] = []
  /**
   * The line of each follower's last successful AppendEntries reply, indexed by `leader * servers +
   * follower`.
   */
  private readonly heard: number[] = []
  private readonly isUndisputed: boolean
  private readonly isComplete: boolean
  private readonly names: readonly string[]
  private readonly servers: number
  private readonly canJudgeCommits: boolean

  constructor(recording: ParsedTrace, { isUndisputed, isComplete }: SendReceivePairing) {
    this.members = inferMembership(recording)
    this.names = recording.names
    this.servers = recording.names.length
    this.isUndisputed = isUndisputed
    this.isComplete = isComplete
    this.canJudgeCommits = isUndisputed && this.members.areFixed
    for (const event of recording.events) {
      this.lines[event.node] ??= []
      this.lines[event.node]?.push(event)
    }
  }

  /** Must be called for every event, in causal order. */
  judge(moment: TraceCheckContext): TraceRuleViolation | null {
    const { before, after, node, line, kind, peer, message } = moment.event
    this.noteVotes(moment)
    if (kind === 'recv' && message?.kind === 'AppendEntriesReply' && message.success)
      this.heard[node * this.servers + peer] = line
    if (after.role !== 'leader' || before === after) return null
    const isNew = before.role !== 'leader' || before.term !== after.term
    if (isNew) this.grown[node] = []
    if (isNew || before.log !== after.log) this.grown[node]?.push({ last: after.log.length, line })
    const elected = isNew ? this.judgeElection(moment) : null
    if (elected !== null || after.commit <= before.commit || !this.canJudgeCommits) return elected
    return this.judgeCommit(moment)
  }

  /** Records votes from both the voter's and the candidate's lines, since either may be missing. */
  private noteVotes({ cluster, event }: TraceCheckContext): void {
    const { node, peer, kind, message, after } = event
    // Voting for the same candidate as in the previous term leaves votedFor unchanged.
    const mayRepeat =
      kind === 'recv' &&
      message?.kind === 'RequestVote' &&
      event.reply === null &&
      after.vote.to === this.names[peer]
    const candidate = mayRepeat
      ? nodeIndexToServerId(peer)
      : after.vote.isSure
        ? cluster.voteOf(node, after)
        : null
    if (candidate !== null) this.votersFor(after.term, candidate).add(nodeIndexToServerId(node))
    if (kind === 'recv' && message?.kind === 'RequestVoteReply' && message.granted)
      this.votersFor(message.term, nodeIndexToServerId(node)).add(nodeIndexToServerId(peer))
  }

  private judgeElection({ cluster, event }: TraceCheckContext): TraceRuleViolation | null {
    const { term } = event.after
    const electorate = this.members.electorate(term, event.node)
    if (electorate === null || !this.isUndisputed) return null
    const known = this.votersFor(term, nodeIndexToServerId(event.node)).add(nodeIndexToServerId(event.node))
    const isVoter = (id: ServerId) => known.has(id) || !this.hasNotVoted(id - 1, event, cluster)
    // Include known voters whose RequestVote was not logged.
    const servers = [...new Set([...known, ...[...electorate].map(nodeIndexToServerId)])].sort(
      (a, b) => a - b,
    )
    const voters = servers.filter(isVoter)
    if (voters.length >= neededOf(servers.length, this.members)) return null
    return { kind: 'ElectedByMinority', term, voters, servers: servers.length }
  }

  /**
   * Whether a server certainly did not vote for the new leader. In an incomplete trace, its next line must
   * prove it.
   */
  private hasNotVoted(
    node: number,
    { line, node: leader, after }: TraceEvent,
    cluster: RecordedCluster,
  ): boolean {
    if (this.isComplete) return true
    const next = firstAfter(line, this.lines[node] ?? [])
    if (next === undefined || next.after.term > after.term) return false
    if (next.after.term < after.term) return true
    const votesNow = next.message?.kind === 'RequestVote' && next.before.term < after.term
    return (
      votesNow || (next.after.vote.isSure && cluster.voteOf(node, next.after) !== nodeIndexToServerId(leader))
    )
  }

  private votersFor(term: number, candidate: ServerId): Set<ServerId> {
    const key = `${term} ${candidate}`
    const voters = this.votes.get(key) ?? new Set()
    this.votes.set(key, voters)
    return voters
  }

  private judgeCommit({ cluster, event }: TraceCheckContext): TraceRuleViolation | null {
    const { commit: index, log } = event.after
    const entry = index > log.base ? log.buffer[index - 1 - log.base] : undefined
    if (entry === undefined || index > log.length) return null
    // Unless the leader asked every server for a vote, its configuration may be smaller.
    const electorate = this.members.electorate(event.after.term, event.node)
    if (electorate?.size !== cluster.ids.length) return null
    const has = (node: number) =>
      node === event.node || logMatchesAt(cluster.hostOf(node).server.log, index, entry.term)
    const nodes = cluster.hosts.map((_, node) => node)
    if (2 * nodes.filter(has).length > nodes.length) return null
    const holders = nodes.filter((node) => has(node) || !this.lacks(node, event, entry))
    if (2 * holders.length > nodes.length) return null
    const ids = holders.map(nodeIndexToServerId)
    return { kind: 'CommittedByMinority', index, holders: ids, servers: cluster.ids.length }
  }

  /** Whether a server is still a member and, according to its next line, had not yet stored the entry. */
  private lacks(node: number, event: TraceEvent, { index, term }: LogEntry): boolean {
    const next = firstAfter(event.line, this.lines[node] ?? [])
    if (!this.members.isTold(event, node)) return false
    if (next === undefined) return this.isComplete
    const { message, after } = next
    if (!logMatchesAt(after.log, index, term)) return true
    if (message?.kind !== 'AppendEntries') return false
    const prev = message.prev?.index ?? 0
    const isNew = prev < index && prev + message.entries.length >= index
    return isNew && (this.isComplete || !this.hasHeard(event.node, node, index))
  }

  /**
   * Whether the leader got a successful reply from the server after appending the entry, which may
   * acknowledge it.
   */
  private hasHeard(leader: number, node: number, index: number): boolean {
    const heard = this.heard[leader * this.servers + node] ?? 0
    const added = this.grown[leader]?.find(({ last }) => last >= index)
    return added === undefined || heard > added.line
  }
}

/** Returns the first event after `line`, by binary search. */
function firstAfter(line: number, events: readonly TraceEvent[]): TraceEvent | undefined {
  let low = 0
  let high = events.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((events[middle] as TraceEvent).line > line) high = middle
    else low = middle + 1
  }
  return events[low]
}

/**
 * Returns the fewest votes that could win an election. Under joint consensus (Raft §6), n voters can be a
 * majority of two configurations of 2n − 1 servers each, which have 3n − 2 servers in total.
 */
const neededOf = (servers: number, { areFixed }: InferredMembership): number =>
  areFixed ? Math.floor(servers / 2) + 1 : Math.ceil((servers + 2) / 3)
