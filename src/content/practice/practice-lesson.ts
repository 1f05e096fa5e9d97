import type { Decision } from '#analysis/decisions/decision.ts'
import type { PracticeQuestion } from '#analysis/practice/practice.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { ENGINE_VERSION } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { moveStepToDecision } from '../decisions/decision-step.ts'
import { BLANK_LESSON, BLANK_STEP, type Lesson } from '../lessons/lesson.ts'
import { PRACTICE_KIND_LABELS } from './kind-labels.ts'

/**
 * Builds the lesson whose only step asks a generated question, so that it is played and explained like any other. A
 * question whose `decision` is `null` asks who can win the next election.
 */
export function buildPracticeLesson(question: PracticeQuestion): Lesson {
  const { kind, setup, at, decision, solution } = question
  // A step that asks for a decision is shown just before the message arrives.
  const step = moveStepToDecision(setup, {
    ...afterEventsAt(at),
    shows: ['logs'],
    targets: [],
    notes: '',
    ...buildQuestion(question),
  })
  const view = { at: step.at, skip: step.skip, selection: null }
  const scenario = { ...setup, engine: ENGINE_VERSION, name: '', view, steps: [] }
  const details = {
    id: kind,
    assertions: decision === null ? { winners: solution } : {},
    rules: decision === null ? (['requestVote.upToDate'] as const) : findDecidingRules(decision),
  }
  return {
    ...BLANK_LESSON,
    id: kind,
    title: PRACTICE_KIND_LABELS[kind],
    steps: [{ ...BLANK_STEP, ...step, ...details, scene: scenario }],
  }
}

/** Returns the step's text and question. The wording is the same for every case of a kind, so that it gives no hint. */
function buildQuestion({ decision }: PracticeQuestion): Pick<ScenarioStep, 'text' | 'question'> {
  if (decision === null)
    return {
      text: t(
        'Suppose that one server times out before the others. All running servers can reach each other.',
      ),
      question: { kind: 'winners', text: t('Who can win the next election?'), reply: '' },
    }
  const { kind, message, rightAnswer: right, until } = decision
  const { to: server, from: sender } = message
  const [text, title] = describeDecision(decision)
  return {
    text,
    question: { kind: 'decide', text: title, server, sender, decision: kind, right, until, reply: '' },
  }
}

/** Phrases a question about a vote, an AppendEntries or a leader's commit: its situation, and the question itself. */
export function describeDecision({ kind, message }: Decision): readonly [text: string, title: string] {
  const names = { server: formatNodeName(message.to), sender: formatNodeName(message.from) }
  if (kind === 'vote')
    return [
      t('{sender} has started an election and is asking for votes.', names),
      t('You are {server}. Do you vote for {sender}?', names),
    ]
  if (kind === 'append')
    return [
      t('A request from {sender} arrives. The network can delay and duplicate messages.', names),
      t('You are {server}. What do you do with the request?', names),
    ]
  return [
    t('{sender} replies to its leader, and confirms more entries.', names),
    t('You are {server}, the leader. Up to which index do you commit?', names),
  ]
}

/** The rules of Figure 2 that can decide how a server answers a RequestVote or an AppendEntries. */
const REQUEST_RULES: readonly RuleId[] = [
  'requestVote.term',
  'requestVote.votedFor',
  'requestVote.upToDate',
  'requestVote.grant',
  'appendEntries.term',
  'appendEntries.prevLog',
  'appendEntries.truncate',
]

/** Returns the rules of Figure 2 that explain the right answer. */
function findDecidingRules({ kind, evaluations }: Decision): readonly RuleId[] {
  if (kind === 'commit') return ['leader.commit', 'leader.ownTerm']
  // A server stops at the first check that fails, so the last of these rules that it evaluated is the deciding one.
  const deciding = evaluations.findLast(({ rule }) => REQUEST_RULES.includes(rule))
  return deciding === undefined ? [] : [deciding.rule]
}
