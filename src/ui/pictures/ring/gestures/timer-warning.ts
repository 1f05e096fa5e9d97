import { least } from 'd3-array'
import { canSendMessage } from '#analysis/queries/cluster.ts'
import { findHeartbeatSender } from '#analysis/queries/obstacles.ts'
import { formatNodeName, type NodeId, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'

/**
 * Says what is under way that could keep election timers from running out (§5.2), if anything is.
 * @param ids The servers whose timers are to run out at `due`, in µs. The first with a warning is named.
 */
export function findTimerWarning(frame: Frame, ids: readonly ServerId[], due: number): string | undefined {
  const arriving = frame.inFlightMessages.filter(
    ({ endsAt, lossReason }) => lossReason === null && endsAt <= due,
  )
  const rivals = frame.servers.filter(({ id }) => !ids.includes(id))
  for (const server of ids.flatMap((id) => frame.servers[id - 1] ?? [])) {
    const name = formatNodeName(server.id)
    const names = (sender: NodeId) => ({ server: name, sender: formatNodeName(sender) })
    const next = least(
      arriving.filter(({ message }) => mayResetTimer(message, server)),
      ({ endsAt }) => endsAt,
    )?.message
    if (next?.kind === 'AppendEntries' || next?.kind === 'InstallSnapshot')
      return t('But {sender}’s message will reset {server}’s timer first', names(next.from))
    const sender = next?.from ?? findHeartbeatSender(frame, server.id)?.id
    if (sender !== undefined) return t('Unless {server} hears from {sender} first', names(sender))
    if (server.role !== 'follower') return t('Unless {server}’s election ends first', { server: name })
    const rival = least(
      rivals.filter(
        ({ id, role, electionDue }) =>
          (role === 'candidate' || electionDue < due) && canSendMessage(frame, id, server.id),
      ),
      ({ role, electionDue }) => (role === 'candidate' ? 0 : electionDue),
    )
    if (rival !== undefined) return t('Unless {server} hears from {sender} first', names(rival.id))
  }
  return undefined
}

/** A current leader's request always resets the timer, and a candidate's does if it leads to a vote. */
const mayResetTimer = (message: Message, { id, currentTerm }: ServerViewModel): boolean =>
  message.to === id &&
  ['AppendEntries', 'InstallSnapshot', 'RequestVote', 'PreVote', 'TimeoutNow'].includes(message.kind) &&
  'term' in message &&
  message.term >= currentTerm
