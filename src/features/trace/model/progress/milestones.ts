// Finds the last signs of progress in a traced run of a Raft cluster: a leader reached a majority, or an entry was
// committed. The checker uses them to say whether the cluster was stuck when the run ended.
//
// A transition is one line of the trace, with the server's state before and after. A "contact" is a transition that
// completes a round in which a leader has reached a majority of the voters.

import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import { lastEntryOf } from '../history/logs.ts'
import { isMajorityOf } from '../history/quorum.ts'
import type { TraceStep } from '../history/step.ts'
import { estimateElectionTimeout } from './waiting.ts'

/**
 * An uncommitted entry counts as stuck only after its leader has had this many contacts. With fewer, there may have
 * been no leader for most of the wait.
 */
export const MIN_CONTACTS_TO_COMMIT = 20

/** A transition that shows `leader` in contact with a majority of the voters. */
export interface QuorumContact {
  readonly step: TraceStep
  readonly leader: number
  readonly term: number | null
}

/** The latest signs of progress in a run. Each is `null` or empty if there was none. */
export class Milestones {
  lastQuorum: QuorumContact | null = null
  /** The transitions that raised the highest commitIndex of the cluster, in order. */
  readonly commits: TraceStep[] = []
  /**
   * Since when a commit has been due: the first contact after the last commit at which the leader had an uncommitted
   * entry of its own term.
   */
  pendingSince: TraceStep | null = null
  /** How many contacts the leaders have had with such an entry since then. */
  pendingContacts = 0
  /**
   * The elections that have led to nothing: those won since the last commit, and since a leader last kept its majority
   * for a whole election timeout.
   */
  fruitlessWins: TraceStep[] = []
  private readonly timeoutMicros: number
  /** For each leader, the servers that it has reached in its latest term since it last had a majority. */
  private readonly rounds = new Map<number, { readonly term: number | null; readonly reached: Set<number> }>()
  private readonly latestSteps = new Map<number, TraceStep>()
  private readonly history: TraceHistory

  constructor(history: TraceHistory) {
    this.history = history
    this.timeoutMicros = estimateElectionTimeout(history)
    for (const step of history.steps) {
      this.latestSteps.set(step.node, step)
      if ((step.commit ?? 0) > this.commitIndex) this.recordCommit(step)
      if (winsElection(step)) this.fruitlessWins.push(step)
      if (this.leadsWithMajority(step)) this.recordQuorum({ step, leader: step.node, term: step.term })
      else this.recordExchange(step)
    }
  }

  /** The highest commitIndex that any server has shown, or 0. */
  get commitIndex(): number {
    return this.commits.at(-1)?.commit ?? 0
  }

  private recordCommit(step: TraceStep): void {
    this.commits.push(step)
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
  private leadsWithMajority(step: TraceStep): boolean {
    if (step.role !== 'leader') return false
    return winsElection(step) || this.commits.at(-1) === step || this.history.votersAt(step)?.length === 1
  }

  /** If a transition shows a leader reaching a follower, adds the follower to that leader's current round. */
  private recordExchange(step: TraceStep): void {
    const exchange = findExchange(step)
    if (exchange === null) return
    const { leader, follower } = exchange
    const term = step.term ?? step.messageTerm
    const earlier = this.rounds.get(leader)
    const round = earlier?.term === term ? earlier : { term, reached: new Set([leader]) }
    this.rounds.set(leader, round)
    round.reached.add(follower)
    const voters = this.history.votersAt(step) ?? this.history.servers
    const reachedVoters = voters.filter((voter) => round.reached.has(voter))
    if (isMajorityOf(reachedVoters.length, voters)) this.recordQuorum({ step, leader, term })
  }

  private recordQuorum(contact: QuorumContact): void {
    const { step, leader, term } = contact
    this.rounds.delete(leader)
    this.lastQuorum = contact
    const isEstablished = this.hasTermLastedOneTimeout(contact)
    if (isEstablished && !winsElection(step)) this.fruitlessWins = []

    const { log = null, commit = null } = this.latestSteps.get(leader) ?? {}
    if (log === null || commit === null) return
    const hasUncommittedEntry = log.length > this.commitIndex
    if (hasUncommittedEntry && lastEntryOf(log).term === term) {
      this.pendingSince ??= step
      this.pendingContacts++
      return
    }
    // This leader has no uncommitted entry of its own term, so no commit is due (§5.4.2). End the wait once the leader
    // is established, unless it has inherited an entry that already counts as stuck.
    const inheritsStuckEntry = hasUncommittedEntry && this.pendingContacts >= MIN_CONTACTS_TO_COMMIT
    if (isEstablished && !inheritsStuckEntry) this.clearPending()
  }

  /** Whether a contact comes at least an election timeout into its term. Without timestamps, that is assumed. */
  private hasTermLastedOneTimeout({ step, term }: QuorumContact): boolean {
    const [firstInTerm = step] = this.history.inTerm(step.node, term).steps
    return !this.history.hasTimestamps || step.event.at - firstInTerm.event.at >= this.timeoutMicros
  }
}

const winsElection = ({ role, event }: TraceStep): boolean =>
  role === 'leader' && event.before.role !== 'leader'

/**
 * Returns the two servers if a transition shows a leader reaching a follower in its term. Not every program answers
 * heartbeats, so a request that arrives is enough.
 */
function findExchange(step: TraceStep): { leader: number; follower: number } | null {
  const { node, peer, received, role, isInOwnTerm } = step
  const leavesTermUnset = step.messageTerm === 0
  if (peer === null || !(isInOwnTerm || leavesTermUnset)) return null
  if (isLeaderRequest(received)) return { leader: peer, follower: node }
  return received?.kind === 'AppendEntriesReply' && role === 'leader'
    ? { leader: node, follower: peer }
    : null
}
