// A "be the server" step lets the user handle one message in place of a server. The right answer is whatever the Raft
// core does with that message, and a wrong one is traced to the bug under which the core would give it.

import { AssertionFailedError } from '#core/base/assert.ts'
import type { Micros } from '#core/base/ids.ts'
import { type BugId, type BugSettings, NO_BUGS, type ServerFact } from '#core/bugs/bugs.ts'
import { handleInputWithBugs } from '#core/bugs/handle-input-with-bugs.ts'
import { InvariantViolationError } from '#core/raft/model/effects.ts'
import type { Log } from '#core/raft/model/log.ts'
import type { Message, PeerMessage } from '#core/raft/model/messages.ts'
import {
  type RuleEvaluation,
  type RuleId,
  type RuleValues,
  toRuleEvaluation,
} from '#core/raft/model/rules.ts'
import { copyServer, currentConfiguration, findPeer, type Server } from '#core/raft/model/server.ts'
import type { RaftSettings } from '#core/raft/model/settings.ts'
import { CORRECT_PROCEDURES } from '#core/raft/procedures.ts'
import type { DecisionKind } from '#core/scenario/step.ts'
import {
  APPEND_ANSWERS,
  acceptAndErase,
  type DecisionAnswer,
  REPLY_ANSWERS,
  SNAPSHOT_ANSWERS,
  VOTE_ANSWERS,
} from './answers.ts'

/** A message that is about to be handled, and everything that its handling depends on. */
export interface Delivery {
  /** The receiver, before it handles the message. */
  readonly server: Server
  readonly message: PeerMessage
  /** The sender's log, if it is known. It is only drawn, since the receiver cannot see it. */
  readonly senderLog?: Log
  readonly settings: RaftSettings & BugSettings
  /** The time on the receiver's clock. */
  readonly now: Micros
}

/** A delivery, and what the Raft core makes of it. */
export interface Decision extends Delivery {
  readonly kind: DecisionKind
  readonly answer: DecisionAnswer
  /** The receiver, after it has handled the message. */
  readonly after: Server
  /** The rules that the core evaluated, in order. */
  readonly evaluations: readonly RuleEvaluation[]
}

/**
 * Runs the core, with every rule intact, on a copy of the receiver. Returns `null` if the message does not call for a
 * decision of this kind, or if that depends on more than the terms, the vote, the log, commitIndex and matchIndex.
 */
export function decide(kind: DecisionKind, delivery: Delivery): Decision | null {
  const outcome = handleMessage(delivery, NO_BUGS)
  const { isPosed, readAnswer } = DECISIONS[kind]
  if (outcome === null || !isPosed(delivery, outcome)) return null
  const { after, evaluations } = outcome
  return { ...delivery, kind, answer: readAnswer(outcome), after, evaluations }
}

/** Finds a rule whose breaking makes the core give a wrong answer to the same message, or returns `null`. */
export function findBug(decision: Decision, answer: DecisionAnswer): BugId | null {
  if (answer === decision.answer) return null
  const { bugs, readAnswer } = DECISIONS[decision.kind]
  const givesAnswer = (rule: BugId) => {
    const outcome = handleMessage(decision, { ...NO_BUGS, [rule]: true })
    return outcome !== null && readAnswer(outcome) === answer
  }
  return bugs.find(givesAnswer) ?? null
}

/** Whether the scenario breaks a rule in a way that makes its server give another answer than Raft's. */
export function isDecidedByBug(decision: Decision): boolean {
  const outcome = handleMessage(decision, {})
  return outcome === null || DECISIONS[decision.kind].readAnswer(outcome) !== decision.answer
}

/** Returns the first evaluation of a rule, if it was evaluated. */
export const findEvaluation = <Id extends RuleId>(
  { evaluations }: Pick<Decision, 'evaluations'>,
  id: Id,
): RuleEvaluation<Id> | undefined =>
  evaluations.find(({ rule }) => rule === id) as RuleEvaluation<Id> | undefined

/**
 * Returns the values of a rule that the core evaluates for every decision that gets this far.
 * @throws Error if the core stopped at an earlier rule.
 */
export function getRuleValues<Id extends RuleId>(decision: Decision, rule: Id): RuleValues[Id] {
  const evaluation = findEvaluation(decision, rule)
  if (evaluation === undefined) throw new Error(`the core did not evaluate ${rule}`)
  return evaluation.values
}

interface Outcome {
  readonly after: Server
  readonly sent: readonly Message[]
  readonly facts: readonly ServerFact[]
  readonly evaluations: readonly RuleEvaluation[]
}

interface DecisionTraits {
  readonly isPosed: (delivery: Delivery, outcome: Outcome) => boolean
  readonly readAnswer: (outcome: Outcome) => DecisionAnswer
  /** The bugs that can change the answer. Of two that give the same one, the likelier slip comes first. */
  readonly bugs: readonly BugId[]
}

const DECISIONS: Readonly<Record<DecisionKind, DecisionTraits>> = {
  vote: {
    // A server that disregards the request because it has a leader does not get as far as this rule.
    isPosed: ({ message }, outcome) =>
      message.kind === 'RequestVote' && findEvaluation(outcome, 'requestVote.term') !== undefined,
    readAnswer: ({ facts }) =>
      facts.some(({ kind }) => kind === 'VoteGranted') ? VOTE_ANSWERS.grant : VOTE_ANSWERS.refuse,
    bugs: ['compareLengthOnly', 'voteWithoutComparing', 'voteTwice', 'voteInOldTerm'],
  },
  append: {
    isPosed: ({ message }) => message.kind === 'AppendEntries',
    readAnswer(outcome) {
      if (!outcome.sent.some((reply) => reply.kind === 'AppendEntriesReply' && reply.success))
        return APPEND_ANSWERS.reject
      const first = findFirstErasedIndex(outcome)
      return first === undefined ? APPEND_ANSWERS.accept : acceptAndErase(first)
    },
    bugs: ['acceptStaleLeader', 'skipConsistencyCheck', 'truncateAlways'],
  },
  commit: {
    isPosed: (delivery, outcome) =>
      delivery.message.kind === 'AppendEntries'
        ? delivery.message.leaderCommit !== delivery.server.commitIndex &&
          findFirstErasedIndex(outcome) === undefined
        : acknowledgesNewEntries(delivery),
    readAnswer: ({ after }) => after.commitIndex,
    bugs: [
      'commitOldTerms',
      'countMinority',
      'acceptStaleReplies',
      'matchOwnLastIndex',
      'stopCommitAtOldTerm',
      'commitPastLastNewEntry',
      'lowerCommitIndex',
      'skipConsistencyCheck',
      'acceptStaleLeader',
    ],
  },
  reply: {
    isPosed({ server, message }, outcome) {
      if (message.kind !== 'RequestVoteReply' && message.kind !== 'AppendEntriesReply') return false
      if (server.role !== 'candidate' && server.role !== 'leader') return false
      if (message.term > server.currentTerm || message.requestTerm < server.currentTerm) return true
      return !isIgnored(outcome)
    },
    readAnswer(outcome) {
      if (outcome.facts.some((fact) => fact.kind === 'TermAdopted' && fact.role !== null))
        return REPLY_ANSWERS.stepDown
      return isIgnored(outcome) ? REPLY_ANSWERS.ignore : REPLY_ANSWERS.use
    },
    bugs: ['countLateVotes', 'acceptStaleReplies', 'ignoreTermsInReplies'],
  },
  snapshot: {
    isPosed: ({ server, message }, { facts }) =>
      message.kind === 'InstallSnapshot' &&
      server.log.length > message.lastIncludedIndex &&
      facts.some(({ kind }) => kind === 'SnapshotInstalled'),
    readAnswer: ({ facts }) =>
      facts.some((fact) => fact.kind === 'SnapshotInstalled' && fact.kept > 0)
        ? SNAPSHOT_ANSWERS.keep
        : SNAPSHOT_ANSWERS.discard,
    bugs: ['discardLogOnSnapshot', 'keepLogOnSnapshot'],
  },
}

const findFirstErasedIndex = (outcome: Outcome) =>
  findEvaluation(outcome, 'appendEntries.truncate')?.values.erased?.first

const isIgnored = ({ facts }: Outcome): boolean =>
  facts.some(({ kind }) => kind === 'VoteReplyIgnored' || kind === 'AppendReplyIgnored')

/**
 * Whether a voter reports new entries to a leader that has something left to commit, needs one plain majority, and
 * whose own copies count.
 */
function acknowledgesNewEntries({ server, message }: Delivery): boolean {
  if (message.kind !== 'AppendEntriesReply' || !message.success || server.role !== 'leader') return false
  const { voters, next } = currentConfiguration(server)
  return (
    message.term <= server.currentTerm &&
    message.lastNewEntryIndex > (findPeer(server, message.from)?.matchIndex ?? 0) &&
    Math.max(server.log.length, message.lastNewEntryIndex) > server.commitIndex &&
    server.durableIndex === server.log.length &&
    next === null &&
    voters.includes(server.id) &&
    voters.includes(message.from)
  )
}

/** Returns `null` if the message contradicts the server's state, which only a bug can bring about. */
function handleMessage(
  { server, message, settings, now }: Delivery,
  changes: Partial<BugSettings>,
): Outcome | null {
  const after = copyServer(server)
  const sent: Message[] = []
  const facts: ServerFact[] = []
  const evaluations: RuleEvaluation[] = []
  try {
    handleInputWithBugs(
      after,
      { kind: 'Message', message },
      {
        now,
        settings: { ...settings, ...changes },
        electionTimeout: () => settings.electionTimeoutMin,
        out: {
          send: (reply) => sent.push(reply),
          fact: (fact: ServerFact) => facts.push(fact),
          persist() {},
        },
        procedures: CORRECT_PROCEDURES,
        rules: { report: (...report) => evaluations.push(toRuleEvaluation(...report)) },
      },
    )
  } catch (error) {
    if (error instanceof InvariantViolationError || error instanceof AssertionFailedError) return null
    throw error
  }
  return { after, sent, facts, evaluations }
}
