import { listServerIds } from '#analysis/practice/clusters.ts'
import {
  getPracticeServer,
  type PracticeAnswer,
  type PracticeQuestion,
  type WinnersQuestion,
} from '#analysis/practice/question.ts'
import {
  type PracticeReplay,
  replayAppendQuestion,
  replayCommitQuestion,
  replayElection,
  replayVoteQuestion,
} from '#analysis/practice/replay.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { ENGINE_VERSION, type Scenario } from '#core/scenario/scenario.ts'
import { highlightServers, type TourStep } from '#core/scenario/tour-step.ts'
import { describePracticeQuestion, explainPracticeSolution } from './question-text.ts'

/**
 * Builds a scenario in which the event of a question happens. It opens paused just before that event, and its
 * second tour step explains the outcome.
 * @param answer The user's answer. An election shows a candidate that the user misjudged, if there is one.
 */
export function buildPracticeScenario(question: PracticeQuestion, answer: PracticeAnswer): Scenario {
  if (question.kind === 'winners') return buildElectionScenario(question, answer)
  const { title } = describePracticeQuestion(question)
  const { outcome, reasons } = explainPracticeSolution(question)
  const build = (replay: PracticeReplay, servers: readonly ServerId[], introduction: string) =>
    toScenario(
      replay,
      servers,
      joinSentences(introduction, `**${title}**`),
      joinSentences(`**${outcome}**`, ...reasons),
    )
  if (question.kind === 'vote') {
    const { candidate, voter } = question
    const introduction = t(
      /* id: voteRequestArriving */ '{candidate}’s RequestVote is about to reach {voter}.',
      {
        candidate: formatNodeName(candidate),
        voter: formatNodeName(voter),
      },
    )
    return build(replayVoteQuestion(question), [candidate, voter], introduction)
  }
  const [leader, follower] = [formatNodeName(question.leader), formatNodeName(question.follower)]
  if (question.kind === 'commit')
    return build(
      replayCommitQuestion(question),
      listServerIds(question.cluster),
      t('{follower}’s reply is about to reach {leader}.', { follower, leader }),
    )
  const introduction = t('{leader}’s request is about to reach {follower}.', { leader, follower })
  return build(replayAppendQuestion(question), [question.leader, question.follower], introduction)
}

function buildElectionScenario(question: WinnersQuestion, answer: PracticeAnswer): Scenario {
  const { cluster, solution } = question
  const running = listServerIds(cluster).filter((id) => getPracticeServer(cluster, id).up)
  const candidate =
    running.find((id) => answer.includes(id) !== solution.includes(id)) ?? (solution[0] as ServerId)
  return toScenario(
    replayElection(cluster, candidate),
    running,
    t('{candidate} has timed out first and is asking for votes. **Will it win?**', {
      candidate: formatNodeName(candidate),
    }),
    explainPracticeSolution(question).reasons[candidate - 1] ?? '',
  )
}

function toScenario(
  { setup, before, after, messages }: PracticeReplay,
  servers: readonly ServerId[],
  introduction: string,
  conclusion: string,
): Scenario {
  const step = { skip: null, shows: ['logs'], question: null, notes: '' } as const
  const targets = highlightServers(...servers)
  const inFlight = messages.map((message) => ({ kind: 'message', message }) as const)
  const stops: TourStep[] = [
    { ...step, at: before, text: introduction, targets: [...targets, ...inFlight] },
    { ...step, at: after, text: conclusion, targets },
  ]
  const view = { at: before, skip: null, selection: null }
  return { ...setup, engine: ENGINE_VERSION, name: t('Practice question'), view, stops }
}
