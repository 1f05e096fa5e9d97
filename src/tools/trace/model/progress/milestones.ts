// Finds the last signs of progress in a traced run of a Raft cluster: a leader reached a majority, or an entry was
// committed. The checker uses them to say whether the cluster was stuck when the run ended.

import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import { lastEntryOf } from '../history/logs.ts'
import { isMajorityOf } from '../history/quorum.ts'
import type { TraceTransition } from '../history/transition.ts'
import { estimateElectionTimeout } from './waiting.ts'

/**
 * An uncommitted entry counts as stuck only after this many contacts. Elapsed time is not enough, because the cluster
 * may have spent most of that time without a leader, unable to commit anything.
 */
export const MIN_CONTACTS_TO_COMMIT = 20

/**
 * A transition that shows `leader` in contact with a majority of the voters: it wins, commits, or has reached enough
 * voters since its previous contact.
 */
export interface MajorityContact {
  readonly transition: TraceTransition
  readonly leader: number
  readonly term: number | null
}

/** The latest signs of progress in a run. Each is `null` or empty if there was none. */
export class Milestones {
  lastContact: MajorityContact | null = null
  /** The transitions that raised the highest commitIndex of the cluster, in order. */
  readonly commits: TraceTransition[] = []
  /**
   * A commit is due while a leader has an uncommitted entry of its own term. This is the first contact at which the
   * current wait for a commit was seen. Each commit resets it.
   */
  commitDueSince: TraceTransition | null = null
  /** How many contacts the leaders have had during that wait while holding such an entry. */
  contactsWhileCommitDue = 0
  /**
   * The elections won since the cluster last made progress, including the newest one. Progress is a commit, or a
   * leader that still has its majority a whole election timeout into its term.
   */
  winsSinceProgress: TraceTransition[] = []
  private readonly timeoutMicros: number
  /** For each leader, the servers that it has reached in its latest term since its last contact. */
  private readonly reachedByLeader = new Map<
    number,
    { readonly term: number | null; readonly servers: Set<number> }
  >()
  private readonly latestTransitions = new Map<number, TraceTransition>()
  private readonly history: TraceHistory

  constructor(history: TraceHistory) {
    this.history = history
    this.timeoutMicros = estimateElectionTimeout(history)
    for (const transition of history.transitions) {
      this.latestTransitions.set(transition.node, transition)
      if ((transition.commit ?? 0) > this.commitIndex) this.recordCommit(transition)
      if (winsElection(transition)) this.winsSinceProgress.push(transition)
      if (this.leadsWithMajority(transition))
        this.recordContact({ transition, leader: transition.node, term: transition.term })
      else this.recordReachedFollower(transition)
    }
  }

  /** The highest commitIndex that any server has shown, or 0. */
  get commitIndex(): number {
    return this.commits.at(-1)?.commit ?? 0
  }

  private recordCommit(transition: TraceTransition): void {
    this.commits.push(transition)
    this.winsSinceProgress = []
    this.clearDueCommit()
  }

  private clearDueCommit(): void {
    this.commitDueSince = null
    this.contactsWhileCommitDue = 0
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

  /** If a transition shows a leader reaching a follower, notes that. Reaching a majority makes a contact. */
  private recordReachedFollower(transition: TraceTransition): void {
    const pair = findReachedFollower(transition)
    if (pair === null) return
    const { leader, follower } = pair
    const term = transition.term ?? transition.messageTerm
    const earlier = this.reachedByLeader.get(leader)
    const reached = earlier?.term === term ? earlier : { term, servers: new Set([leader]) }
    this.reachedByLeader.set(leader, reached)
    reached.servers.add(follower)
    const voters = this.history.votersAt(transition) ?? this.history.servers
    const reachedVoters = voters.filter((voter) => reached.servers.has(voter))
    if (isMajorityOf(reachedVoters.length, voters)) this.recordContact({ transition, leader, term })
  }

  private recordContact(contact: MajorityContact): void {
    const { transition, leader } = contact
    this.reachedByLeader.delete(leader)
    this.lastContact = contact
    const isEstablished = this.hasTermLastedOneTimeout(contact)
    if (isEstablished && !winsElection(transition)) this.winsSinceProgress = []
    this.trackDueCommit(contact, isEstablished)
  }

  /** Starts, continues or ends the wait for a commit. An established leader's term has lasted an election timeout. */
  private trackDueCommit({ transition, leader, term }: MajorityContact, isEstablished: boolean): void {
    const { log = null, commit = null } = this.latestTransitions.get(leader) ?? {}
    const showsCommits = commit !== null
    if (log === null || !showsCommits) return
    const hasUncommittedEntry = log.length > this.commitIndex
    if (hasUncommittedEntry && lastEntryOf(log).term === term) {
      this.commitDueSince ??= transition
      this.contactsWhileCommitDue++
      return
    }
    // This leader has no uncommitted entry of its own term, so it need not commit anything (§5.4.2).
    // But an entry that was already stuck under an earlier leader still counts as stuck.
    const inheritsStuckEntry = hasUncommittedEntry && this.contactsWhileCommitDue >= MIN_CONTACTS_TO_COMMIT
    if (isEstablished && !inheritsStuckEntry) this.clearDueCommit()
  }

  /** Whether a contact comes at least an election timeout into its term. Without timestamps, that is assumed. */
  private hasTermLastedOneTimeout({ transition, term }: MajorityContact): boolean {
    const firstInTerm = this.history.inTerm(transition.node, term).transitions[0] ?? transition
    return !this.history.hasTimestamps || transition.event.at - firstInTerm.event.at >= this.timeoutMicros
  }
}

const winsElection = ({ role, event }: TraceTransition): boolean =>
  role === 'leader' && event.before.role !== 'leader'

/**
 * Returns the two servers if a transition shows a leader reaching a follower in its term. Not every program answers
 * heartbeats, so a request that arrives is enough.
 */
function findReachedFollower(transition: TraceTransition): { leader: number; follower: number } | null {
  const { node, peer, received, role, isInOwnTerm } = transition
  // A message with term 0 is taken to have left its term field unset.
  const isMessageTermUnset = transition.messageTerm === 0
  if (peer === null || !(isInOwnTerm || isMessageTermUnset)) return null
  if (isLeaderRequest(received)) return { leader: peer, follower: node }
  return received?.kind === 'AppendEntriesReply' && role === 'leader'
    ? { leader: node, follower: peer }
    : null
}
