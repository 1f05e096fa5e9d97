import { groups, least } from 'd3-array'
import { dequal } from 'dequal'
import { listUnansweredCommands } from '#analysis/queries/clients.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { findCommandToRetry, listRivalRecipients } from '#services/actions/suggestions.ts'
import { type Cluster, FINDINGS_PER_CAPTION, listCommands, nameCommands, type Problem } from './problem.ts'
import { type CommandFate, getCommandFate } from './unsettled.ts'

/** A missing reply is told with the shortest problem that holds up its command, or else by itself. */
export function addMissingReplies(
  problems: readonly Problem[],
  { frame, reference, isSound }: Cluster,
): Problem[] {
  const unanswered = listUnansweredCommands(frame.clients)
  const findProblem = (command: ClientCommand) =>
    least(
      problems.filter(({ commands = [] }) => commands.some((other) => dequal(other, command))),
      ({ findings = [] }) => findings.length,
    )
  const extended = problems.map((problem) =>
    addWaitingClient(
      problem,
      listCommands(unanswered).filter((command) => findProblem(command) === problem),
      frame,
    ),
  )
  const byFate = groups(
    unanswered.filter(({ command }) => findProblem(command) === undefined),
    (operation) => (isSound || !operation.once ? getCommandFate(operation, reference, frame) : 'unknown'),
  )
  return [...extended, ...byFate.map(([fate, operations]) => describeFate(fate, listCommands(operations)))]
}

function addWaitingClient(problem: Problem, commands: readonly ClientCommand[], frame: Frame): Problem {
  if (commands.length === 0) return problem
  const { findings = [], remedy } = problem
  const isRetryOffered = findCommandToRetry(frame) !== null && listRivalRecipients(frame).length === 0
  const sentence = !isRetryOffered
    ? describeNoReply(commands)
    : t(/* id: statusNoReply */ '{client} has no reply for {commands} and may retry.', nameCommands(commands))
  // In a single caption it comes last, so that it does not part the remedy from what that refers to.
  return findings.length < FINDINGS_PER_CAPTION
    ? { ...problem, remedy: joinSentences(remedy, sentence) }
    : { ...problem, findings: [...findings, sentence] }
}

const describeNoReply = (commands: readonly ClientCommand[]): string =>
  t('{client} has no reply for {commands}.', nameCommands(commands))

function describeFate(fate: CommandFate, commands: readonly ClientCommand[]): Problem {
  const values = nameCommands(commands)
  switch (fate) {
    case 'committed':
      return {
        headline: t(
          /* id: statusCommittedWithoutReply */ '{commands} {count, plural, one {is} other {are}} committed, but {client} has no reply.',
          values,
        ),
        remedy: t('A retry would get one, but would also commit a duplicate.'),
      }
    case 'lost':
      return {
        headline: t(
          /* id: statusLost */ '{commands} {count, plural, one {is} other {are}} lost, and {client} has no reply.',
          values,
        ),
        remedy: t('Raft protects only committed entries, so it is up to the client to retry.'),
      }
    case 'undelivered':
      return {
        headline: t(
          /* id: statusUndelivered */ '{commands} {count, plural, one {has} other {have}} not reached a leader, so {client} has no reply.',
          values,
        ),
        remedy: t('It is up to the client to retry.'),
      }
    case 'retrying':
      return {
        headline: describeNoReply(commands),
        remedy: t('It keeps retrying until a leader replies or it gives up.'),
      }
    case 'unknown':
      return {
        headline: describeNoReply(commands),
        remedy: t('It cannot tell what happened, so it can only wait or retry.'),
      }
  }
}
