// Finds the last signs of progress in a traced run of a Raft cluster: a leader reached a majority, or an entry was
// committed. The checker uses them to say whether the cluster was stuck when the run ended.
//
// A transition is one line of the trace, with the server's state before and after. A "contact" is a transition that
// shows a leader in touch with a majority: it wins, commits, or has reached enough voters since its previous contact.

import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import { lastEntryOf } from '../history/logs.ts'
import { isMajorityOf } from '../history/quorum.ts'
import type { TraceTransition } from '../history/transition.ts'
import { estimateElectionTimeout } from './waiting.ts'

/**
 * An uncommitted entry counts as stuck only after its leader has had this many contacts. With fewer, there may have
 * been no leader for most of the wait.
 */
export const MIN_CONTACTS_TO_COMMIT = 20

/** A transition that shows `leader` in contact with a majority of the voters. */
export interface QuorumContact {
  readonly transition: TraceTransition
  readonly leader: number
  readonly term: number | null
}

/** The latest signs of progress in a run. Each is `null` or empty if there was none. */
export class Milestones {
  lastQuorum: QuorumContact | null = null
  /** The transitions that raised the highest commitIndex of the cluster, in order. */
  readonly commits: TraceTransition[] = []
  /**
   * Since when a commit has been due: the first contact after the last commit at which the leader had an uncommitted
   * entry of its own term.
   */
  pendingSince: TraceTransition | null = null
  /** How many contacts the leaders have had with such an entry since then. */
  pendingContacts = 0
  /**
   * The elections that were won to no effect. The list starts over at each commit, and whenever a leader still has its
   * majority a whole election timeout into its term.
   */
  fruitlessWins: TraceTransition[] = []
  private readonly timeoutMicros: number
  /** For each leader, the servers that it has reached in its latest term since it last had a majority. */
  private readonly rounds = new Map<number, { readonly term: number | null; readonly reached: Set<number> }>()
  private readonly latestTransitions = new Map<number, TraceTransition>()
  private readonly history: TraceHistory

  constructor(history: TraceHistory) {
    this.history = history
    this.timeoutMicros = estimateElectionTimeout(history)
    for (const transition of history.transitions) {
      this.latestTransitions.set(transition.node, transition)
      if ((transition.commit ?? 0) > this.commitIndex) this.recordCommit(transition)
      if (winsElection(transition)) this.fruitlessWins.push(transition)
      if (this.leadsWithMajority(transition))
        this.recordQuorum({ transition, leader: transition.node, term: transition.term })
      else this.recordExchange(transition)
    }
  }

  /** The highest commitIndex that any server has shown, or 0. */
  get commitIndex(): number {
    return this.commits.at(-1)?.commit ?? 0
  }

  private recordCommit(transition: TraceTransition): void {
    this.commits.push(transition)
    this.fruitlessWins = []
    this.clearPending()
  }

  private clearPending(): void {
    this.pendingSince = null
    this.pendingContacts = 0
  }

  /**
   * Whether a leader's transition proves by itself that the leader has a majority. Winning an election and committing
   * an entry both take one, and a cluster's only voter always has one.
   */
  private leadsWithMajority(transition: TraceTransition): boolean {
    if (transition.role !== 'leader') return false
    return (
      winsElection(transition) ||
      this.commits.at(-1) === transition ||
      this.history.votersAt(transition)?.length === 1
    )
  }

  /** If a transition shows a leader reaching a follower, adds the follower to that leader's current round. */
  private recordExchange(transition: TraceTransition): void {
    const exchange = findExchange(transition)
    if (exchange === null) return
    const { leader, follower } = exchange
    const term = transition.term ?? transition.messageTerm
    const earlier = this.rounds.get(leader)
    const round = earlier?.term === term ? earlier : { term, reached: new Set([leader]) }
    this.rounds.set(leader, round)
    round.reached.add(follower)
    const voters = this.history.votersAt(transition) ?? this.history.servers
    const reachedVoters = voters.filter((voter) => round.reached.has(voter))
    if (isMajorityOf(reachedVoters.length, voters)) this.recordQuorum({ transition, leader, term })
  }

  private recordQuorum(contact: QuorumContact): void {
    const { transition, leader, term } = contact
    this.rounds.delete(leader)
    this.lastQuorum = contact
    const isEstablished = this.hasTermLastedOneTimeout(contact)
    if (isEstablished && !winsElection(transition)) this.fruitlessWins = []

    const { log = null, commit = null } = this.latestTransitions.get(leader) ?? {}
    if (log === null || commit === null) return
    const hasUncommittedEntry = log.length > this.commitIndex
    if (hasUncommittedEntry && lastEntryOf(log).term === term) {
      this.pendingSince ??= transition
      this.pendingContacts++
      return
    }
    // This leader has no uncommitted entry of its own term, so no commit is due (§5.4.2). End the wait once the leader
    // is established, unless it has inherited an entry that already counts as stuck.
    const inheritsStuckEntry = hasUncommittedEntry && this.pendingContacts >= MIN_CONTACTS_TO_COMMIT
    if (isEstablished && !inheritsStuckEntry) this.clearPending()
  }

  /** Whether a contact comes at least an election timeout into its term. Without timestamps, that is assumed. */
  private hasTermLastedOneTimeout({ transition, term }: QuorumContact): boolean {
    const [firstInTerm = transition] = this.history.inTerm(transition.node, term).transitions
    return !this.history.hasTimestamps || transition.event.at - firstInTerm.event.at >= this.timeoutMicros
  }
}

const winsElection = ({ role, event }: TraceTransition): boolean =>
  role === 'leader' && event.before.role !== 'leader'

/**
 * Returns the two servers if a transition shows a leader reaching a follower in its term. Not every program answers
 * heartbeats, so a request that arrives is enough.
 */
function findExchange(transition: TraceTransition): { leader: number; follower: number } | null {
  const { node, peer, received, role, isInOwnTerm } = transition
  const leavesTermUnset = transition.messageTerm === 0
  if (peer === null || !(isInOwnTerm || leavesTermUnset)) return null
  if (isLeaderRequest(received)) return { leader: peer, follower: node }
  return received?.kind === 'AppendEntriesReply' && role === 'leader'
    ? { leader: node, follower: peer }
    : null
}
