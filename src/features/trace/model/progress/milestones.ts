// Finds the last moments at which a run showed signs of life: a leader reached a majority, or committed an entry.

import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import { lastEntryOf } from '../history/logs.ts'
import type { TraceStep } from '../history/step.ts'
import { estimateElectionTimeout } from './waiting.ts'

/** With fewer contacts, most of a wait for a commit may have passed without a leader. */
export const MIN_CONTACTS_TO_COMMIT = 20

/** A step that shows `leader` in contact with a majority of the voters. */
export interface QuorumContact {
  readonly step: TraceStep
  readonly leader: number
  readonly term: number | null
}

/** The latest signs of progress in a run. Each is `null` or empty if there was none. */
export class Milestones {
  lastQuorum: QuorumContact | null = null
  /** The steps that raised the highest commitIndex of the cluster, in order. */
  readonly commits: TraceStep[] = []
  /** The first contact with a majority, since the last commit, of a leader that had an entry of its own to commit. */
  pendingSince: TraceStep | null = null
  /** The number of such contacts. */
  pendingContacts = 0
  /** The elections won since the last commit, and since a leader last kept its majority for an election timeout. */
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

  /** Winning an election and committing an entry both take a majority. The only voter always has one. */
  private leadsWithMajority(step: TraceStep): boolean {
    if (step.role !== 'leader') return false
    return winsElection(step) || this.commits.at(-1) === step || this.history.votersAt(step)?.length === 1
  }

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
    const hasMajority = 2 * voters.filter((voter) => round.reached.has(voter)).length > voters.length
    if (hasMajority) this.recordQuorum({ step, leader, term })
  }

  private recordQuorum(contact: QuorumContact): void {
    const { step, leader, term } = contact
    this.rounds.delete(leader)
    this.lastQuorum = contact
    const [firstInTerm = step] = this.history.inTerm(step.node, term).steps
    const isEstablished =
      !this.history.hasTimestamps || step.event.at - firstInTerm.event.at >= this.timeoutMicros
    if (isEstablished && !winsElection(step)) this.fruitlessWins = []
    const { log = null, commit = null } = this.latestSteps.get(leader) ?? {}
    if (log === null || commit === null) return
    const hasEntryToCommit = log.length > this.commitIndex && lastEntryOf(log).term === term
    const inheritsStuckEntry = log.length > this.commitIndex && this.pendingContacts >= MIN_CONTACTS_TO_COMMIT
    if (hasEntryToCommit) {
      this.pendingSince ??= step
      this.pendingContacts++
    } else if (isEstablished && !inheritsStuckEntry) this.clearPending()
  }
}

const winsElection = ({ role, event }: TraceStep): boolean =>
  role === 'leader' && event.before.role !== 'leader'

/**
 * Returns the two servers if a step shows a leader reaching a follower in its term. Not every program answers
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
