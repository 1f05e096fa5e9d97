import { groups, least } from 'd3-array'
import { dequal } from 'dequal'
import { findCommandToRetry, isInFlight, listMessagesOf } from '#analysis/queries/clients.ts'
import { stateClaim } from '#content/narration/facts/claim.ts'
import type { StateClaimId } from '#content/narration/facts/state-claims.ts'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  type Cluster,
  describeHeldMessages,
  type Explanation,
  listCommands,
  listUnanswered,
  nameCommands,
} from './problem.ts'
import { type CommandOutcome, getCommandOutcome } from './unsettled.ts'

/**
 * Returns `explanations` with the user's unanswered commands added. If a problem blocks a command, the command is mentioned
 * there. If several do, the problem with the fewest findings gets it. The other commands get new explanations, one for
 * each outcome, such as "lost". Outcomes are read from the log of `mostUpToDate`, a server that has all committed
 * entries.
 */
export function addMissingReplies(explanations: readonly Explanation[], cluster: Cluster): Explanation[] {
  const { frame, mostUpToDate, isSound } = cluster
  const unanswered = listUnanswered(cluster)
  const findBlockingProblem = (command: ClientCommand) =>
    least(
      explanations.filter(({ commands = [] }) => commands.some((other) => dequal(other, command))),
      ({ findings = [] }) => findings.length,
    )
  const extended = explanations.map((explanation) =>
    addWaitingClient(
      explanation,
      listCommands(unanswered).filter((command) => findBlockingProblem(command) === explanation),
      frame,
    ),
  )
  const byOutcome = groups(
    unanswered.filter(
      (operation) =>
        !findBlockingProblem(operation.command) && !isInFlight(operation, MANUAL_CLIENT_ID, frame),
    ),
    (operation): CommandOutcome => {
      // A command marked `once` is not resent when no reply comes, so its outcome is read from the logs. Those
      // cannot be trusted if Raft's invariants may be broken.
      if (operation.once && !isSound) return 'unknown'
      return getCommandOutcome(operation, mostUpToDate, frame)
    },
  )
  return [
    ...extended,
    ...byOutcome.map(([outcome, operations]) => describeOutcome(outcome, operations, frame)),
  ]
}

/** Adds the finding that the client has no reply for `commands`, unless there are none. */
function addWaitingClient(
  explanation: Explanation,
  commands: readonly ClientCommand[],
  frame: Frame,
): Explanation {
  if (commands.length === 0) return explanation
  const isRetryOffered = findCommandToRetry(frame) !== null
  const finding = stateClaim(isRetryOffered ? 'noReplyMayRetry' : 'noReply', nameCommands(commands))
  return { ...explanation, findings: [...(explanation.findings ?? []), finding] }
}

/** The IDs of the two sentences about an unanswered command, by what became of it. */
const OUTCOME_CLAIMS: Readonly<Record<CommandOutcome, { headline: StateClaimId; remedy: StateClaimId }>> = {
  committed: { headline: 'committedWithoutReply', remedy: 'retryWouldDuplicate' },
  lost: { headline: 'lostWithoutReply', remedy: 'mustRetryLostCommand' },
  undelivered: { headline: 'undelivered', remedy: 'mustRetry' },
  retrying: { headline: 'noReply', remedy: 'keepsRetrying' },
  unknown: { headline: 'noReply', remedy: 'mayWaitOrRetry' },
}

function describeOutcome(
  outcome: CommandOutcome,
  operations: readonly ClientOperation[],
  frame: Frame,
): Explanation {
  const { headline, remedy } = OUTCOME_CLAIMS[outcome]
  const values = nameCommands(listCommands(operations))
  const findings = describeHeldMessages(
    operations.flatMap((operation) => listMessagesOf(operation, MANUAL_CLIENT_ID, frame)),
  )
  return { headline: stateClaim(headline, values), findings, remedy: stateClaim(remedy, values) }
}
