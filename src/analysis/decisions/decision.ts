// A "be the server" question lets the user handle one message in place of a server. The right answer is
// whatever the Raft core does with that message. To explain a wrong answer, the message is handled again
// with each of the core's deliberate bugs switched on, until one of them gives that answer.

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

/** A delivery, and how the Raft core handles it. */
export interface Decision extends Delivery {
  readonly kind: DecisionKind
  /** The right answer. */
  readonly rightAnswer: DecisionAnswer
  /** The receiver, after it has handled the message. */
  readonly after: Server
  /** The rules that the core evaluated, in order. */
  readonly evaluations: readonly RuleEvaluation[]
}

/**
 * Finds the right answer by running the core, without bugs, on a copy of the receiver. Returns `null` if the message
 * makes no fair question of this kind. A question is fair if the user can answer it from the terms, the vote, the
 * log, commitIndex and matchIndex alone.
 */
export function decide(kind: DecisionKind, delivery: Delivery): Decision | null {
  const outcome = handleMessage(delivery, NO_BUGS)
  const { canBeAsked, readAnswer } = DECISIONS[kind]
  if (outcome === null || !canBeAsked(delivery, outcome)) return null
  const { after, evaluations } = outcome
  return { ...delivery, kind, rightAnswer: readAnswer(outcome), after, evaluations }
}

/**
 * Returns a deliberate bug under which the core gives `answer`. Returns `null` if none does, or if the
 * answer is right.
 */
export function findBug(decision: Decision, answer: DecisionAnswer): BugId | null {
  if (answer === decision.rightAnswer) return null
  const { bugs, readAnswer } = DECISIONS[decision.kind]
  const givesAnswer = (bug: BugId) => {
    const outcome = handleMessage(decision, { ...NO_BUGS, [bug]: true })
    return outcome !== null && readAnswer(outcome) === answer
  }
  return bugs.find(givesAnswer) ?? null
}

/** Overrides no bug setting, whereas `NO_BUGS` switches every bug off. */
const KEEP_SCENARIO_BUGS: Partial<BugSettings> = {}

/** Whether the bugs that the scenario has switched on make its server give a different answer than correct Raft. */
export function isDecidedByBug(decision: Decision): boolean {
  const outcome = handleMessage(decision, KEEP_SCENARIO_BUGS)
  return outcome === null || DECISIONS[decision.kind].readAnswer(outcome) !== decision.rightAnswer
}

/** Returns the first evaluation of a rule, if it was evaluated. */
export const findEvaluation = <Id extends RuleId>(
  { evaluations }: Pick<Decision, 'evaluations'>,
  id: Id,
): RuleEvaluation<Id> | undefined =>
  evaluations.find(({ rule }) => rule === id) as RuleEvaluation<Id> | undefined

/**
 * Returns the values that the core compared for a rule. Call it only for a rule that the decision must have
 * reached.
 * @throws Error if the core stopped at an earlier rule.
 */
export function getRuleValues<Id extends RuleId>(decision: Decision, rule: Id): RuleValues[Id] {
  const evaluation = findEvaluation(decision, rule)
  if (evaluation === undefined) throw new Error(`the core did not evaluate ${rule}`)
  return evaluation.values
}

/** Everything that the core did while handling a message. */
interface Outcome {
  readonly after: Server
  readonly sent: readonly Message[]
  readonly facts: readonly ServerFact[]
  readonly evaluations: readonly RuleEvaluation[]
}

interface DecisionTraits {
  /** Whether the delivery makes a question of this kind. */
  readonly canBeAsked: (delivery: Delivery, outcome: Outcome) => boolean
  readonly readAnswer: (outcome: Outcome) => DecisionAnswer
  /** The bugs that can change the answer. If two give the same answer, the likelier mistake comes first. */
  readonly bugs: readonly BugId[]
}

const DECISIONS: Readonly<Record<DecisionKind, DecisionTraits>> = {
  vote: {
    // A server that disregards the request because it has a leader never compares terms, so there is nothing
    // to ask.
    canBeAsked: ({ message }, outcome) =>
      message.kind === 'RequestVote' && findEvaluation(outcome, 'requestVote.term') !== undefined,
    readAnswer: ({ facts }) =>
      facts.some(({ kind }) => kind === 'VoteGranted') ? VOTE_ANSWERS.grant : VOTE_ANSWERS.refuse,
    bugs: ['compareLengthOnly', 'voteWithoutComparing', 'voteTwice', 'voteInOldTerm'],
  },
  append: {
    canBeAsked: ({ message }) => message.kind === 'AppendEntries',
    readAnswer(outcome) {
      if (!outcome.sent.some((reply) => reply.kind === 'AppendEntriesReply' && reply.success))
        return APPEND_ANSWERS.reject
      const first = findFirstErasedIndex(outcome)
      return first === undefined ? APPEND_ANSWERS.accept : acceptAndErase(first)
    },
    bugs: ['acceptStaleLeader', 'skipConsistencyCheck', 'truncateAlways'],
  },
  commit: {
    canBeAsked(delivery, outcome) {
      const { server, message } = delivery
      if (message.kind !== 'AppendEntries') return acknowledgesNewEntries(delivery)
      // Ask about a follower only when leaderCommit differs from its commitIndex and the request erases nothing.
      return message.leaderCommit !== server.commitIndex && findFirstErasedIndex(outcome) === undefined
    },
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
    canBeAsked({ server, message }, outcome) {
      if (message.kind !== 'RequestVoteReply' && message.kind !== 'AppendEntriesReply') return false
      if (server.role !== 'candidate' && server.role !== 'leader') return false
      // An ignored reply, such as a duplicate, makes a question only if the terms decide it.
      const isDecidedByTerms = message.term > server.currentTerm || message.requestTerm < server.currentTerm
      return isDecidedByTerms || !isIgnored(outcome)
    },
    readAnswer(outcome) {
      if (hasSteppedDown(outcome)) return REPLY_ANSWERS.stepDown
      return isIgnored(outcome) ? REPLY_ANSWERS.ignore : REPLY_ANSWERS.use
    },
    bugs: ['countLateVotes', 'acceptStaleReplies', 'ignoreTermsInReplies'],
  },
  snapshot: {
    canBeAsked: ({ server, message }, { facts }) =>
      // The follower has a choice only if its log goes on beyond the snapshot (§7).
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

/** `role` is the role that the server gave up for the higher term. It is `null` if a bug made it keep its role. */
const hasSteppedDown = ({ facts }: Outcome): boolean =>
  facts.some((fact) => fact.kind === 'TermAdopted' && fact.role !== null)

const isIgnored = ({ facts }: Outcome): boolean =>
  facts.some(({ kind }) => kind === 'VoteReplyIgnored' || kind === 'AppendReplyIgnored')

/**
 * Whether a reply makes a fair question about the leader's commitIndex: it acknowledges new entries, there
 * is something left to commit, and counting matchIndex for one plain majority gives the answer.
 */
function acknowledgesNewEntries({ server, message }: Delivery): boolean {
  if (message.kind !== 'AppendEntriesReply' || !message.success || server.role !== 'leader') return false
  const { voters, next } = currentConfiguration(server)
  const matchIndex = findPeer(server, message.from)?.matchIndex ?? 0
  const deposesLeader = message.term > server.currentTerm
  const raisesMatchIndex = !deposesLeader && message.lastNewEntryIndex > matchIndex
  // A late reply from an earlier term can acknowledge an index beyond the end of the leader's present log.
  const highestIndex = Math.max(server.log.length, message.lastNewEntryIndex)
  const hasUncommittedEntries = highestIndex > server.commitIndex
  const isLeaderLogOnDisk = server.durableIndex === server.log.length
  const isPlainMajority = next === null && voters.includes(server.id) && voters.includes(message.from)
  return raisesMatchIndex && hasUncommittedEntries && isLeaderLogOnDisk && isPlainMajority
}

/**
 * Runs the core on a copy of the receiver. Returns `null` if the message contradicts the server's state,
 * which only a bug can bring about.
 * @param bugOverrides Switches bugs on or off, on top of the delivery's own settings.
 */
function handleMessage(
  { server, message, settings, now }: Delivery,
  bugOverrides: Partial<BugSettings>,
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
        settings: { ...settings, ...bugOverrides },
        electionTimeout: () => settings.electionTimeoutMin,
        out: {
          send: (reply) => sent.push(reply),
          fact: (fact: ServerFact) => facts.push(fact),
          persist() {},
        },
        // `handleInputWithBugs` swaps in faulty procedures for the bugs that `settings` enables.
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
