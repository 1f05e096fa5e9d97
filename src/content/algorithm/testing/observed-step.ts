// Ways to read an observed step, and the checks that several rules share.

import type { ServerId } from '#core/base/ids.ts'
import type { ServerMessage } from '#core/raft/model/messages.ts'
import type {
  CommittedTerm,
  ElectionTimeout,
  LeaderContact,
  QuorumCount,
  RuleId,
  RuleOutcome,
  RuleValues,
  TermComparison,
} from '#core/raft/model/rules.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { HandledInput } from '#core/simulation/history/notable-events.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

/** A step of a server, with copies of its state on both sides. `now` is on the server's clock. */
export interface ObservedStep extends HandledInput {
  readonly before: Server
  readonly after: Server
  readonly settings: Settings
  readonly now: number
}

/** Returns claims that must all be true, given the values and outcome that were reported. */
type Oracle<Values> = (values: Values, step: ObservedStep, outcome: RuleOutcome) => readonly boolean[]

/** An oracle for each of the given rules. */
export type RuleOracles<Ids extends RuleId> = { readonly [Id in Ids]: Oracle<RuleValues[Id]> }

/** Returns the term of a log entry, or `null` if it is missing or compacted. */
export const termOf = ({ log }: Server, index: number): number | null =>
  index === log.lastCompactedIndex
    ? log.lastCompactedTerm
    : index > log.length
      ? null
      : (log.buffer[index - 1 - log.lastCompactedIndex]?.term ?? null)
export const entryOf = ({ log }: Server, index: number) => log.buffer[index - 1 - log.lastCompactedIndex]
export const peerOf = ({ peers }: Server, id: ServerId) => peers.find((peer) => peer.id === id)
export const latestOf = ({ configurations }: Server) => configurations.at(-1)
export const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b)

export function received<Kind extends ServerMessage['kind']>({ input }: ObservedStep, ...kinds: Kind[]) {
  if (input.kind !== 'Message' || (kinds.length > 0 && !kinds.includes(input.message.kind as Kind)))
    throw new Error(`the rule does not apply to ${JSON.stringify(input)}`)
  return input.message as Extract<ServerMessage, { kind: Kind }>
}
export const messageTerm = (step: ObservedStep) => (received(step) as { term?: number }).term
export const expected = (holds: boolean, isDisabled = false): RuleOutcome =>
  !holds ? 'none' : isDisabled ? 'broken' : 'effect'
export const hasSameLog = ({ before, after }: ObservedStep) =>
  before.log.length === after.log.length && before.logVersion === after.logVersion

export const staleTerm: Oracle<TermComparison> = ({ term, currentTerm }, step, outcome) => [
  term === messageTerm(step),
  currentTerm === step.after.currentTerm,
  outcome === expected(term < step.before.currentTerm),
  outcome === 'none' || (hasSameLog(step) && step.before.votedFor === step.after.votedFor),
]

export const timeout: Oracle<ElectionTimeout> = (
  { waited, isForced },
  { before, after, now, input, settings },
  outcome,
) => {
  const hasNewTimer = after.electionSetAt === now
  const advances = after.currentTerm > before.currentTerm || (after.role === 'pre-candidate' && hasNewTimer)
  const mayStay = before.role === 'follower' ? settings.ignoreElectionTimeout : settings.retryInSameTerm
  const stays = mayStay && !advances && hasNewTimer
  return [
    waited === Math.max(0, now - before.electionSetAt),
    isForced ? input.kind === 'ElectionTimeout' : before.electionDue <= now,
    // A server that has just reset its timer looks the same whether or not it starts over.
    outcome === expected(advances || stays, stays && before.role === 'follower') ||
      before.electionSetAt === now,
  ]
}

/** Checks the counts against the configuration, and returns whether they make a quorum and a true majority. */
export function checkQuorum({ agreed, sets }: QuorumCount, server: Server, { countMinority }: Settings) {
  const { voters = [], next = null } = latestOf(server)?.configuration ?? {}
  const groups = (next === null ? [voters] : [voters, next]).map((set) => {
    const majority = (set.length >> 1) + 1
    const count = set.filter((id) => agreed.includes(id)).length
    return { count, majority, needed: Math.max(1, majority - Number(countMinority)) }
  })
  return {
    isCounted: same(
      sets,
      groups.map(({ count, needed }) => ({ count, needed })),
    ),
    isQuorum: groups.every(({ count, needed }) => count >= needed),
    isMajority: groups.every(({ count, majority }) => count >= majority),
  }
}

export const votes =
  (hasWon: (step: ObservedStep) => boolean): Oracle<QuorumCount> =>
  (quorum, step, outcome) => {
    const { before, input, settings } = step
    const { isCounted, isQuorum, isMajority } = checkQuorum(quorum, before, settings)
    const hasVoted = (id: ServerId) =>
      id === before.id ||
      peerOf(before, id)?.vote === 'granted' ||
      (input.kind === 'Message' && input.message.from === id)
    return [
      isCounted,
      quorum.agreed.every(hasVoted),
      outcome === expected(isQuorum, !isMajority),
      isQuorum === hasWon(step),
    ]
  }

export const leaderContact: Oracle<LeaderContact> = (
  { isLeader, elapsed, limit },
  { before, after, now, settings },
  outcome,
) => [
  isLeader === (before.role === 'leader'),
  elapsed === null ? before.heardAt < 0 : elapsed === now - before.heardAt,
  limit === settings.electionTimeoutMin,
  outcome === expected(isLeader || now - before.heardAt < limit),
  after.currentTerm === before.currentTerm,
]

export const committedTerm = (
  { commitIndex, entryTerm, currentTerm }: CommittedTerm,
  { before }: ObservedStep,
) =>
  commitIndex === before.commitIndex &&
  entryTerm === termOf(before, commitIndex) &&
  currentTerm === before.currentTerm
export const wasApplied = (index: number, { before, after }: ObservedStep) =>
  index <= after.lastApplied && index > Math.min(before.lastApplied, after.log.lastCompactedIndex)
export const isUndecided = (outcome: RuleOutcome) => outcome === 'none'
