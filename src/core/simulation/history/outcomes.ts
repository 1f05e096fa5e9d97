// To a server, a message that the user held is like any other, and so is the heartbeat that resets an edited timer.
// The user is waiting for both, so the recorder notes them.

import { isServer, MANUAL_CLIENT_ID } from '../../base/ids.ts'
import { isKeyValueCommand } from '../../raft/model/commands.ts'
import type { Message } from '../../raft/model/messages.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { MessageLossReason, OutcomeFact } from '../model/facts.ts'
import { isSameMessageId } from '../model/script.ts'
import type { World } from '../world.ts'

/** Reports the loss of a request that the user's client will not repeat. A drop already has its own caption. */
export function findLostRequest(
  { message }: InFlightMessage,
  why: MessageLossReason,
  { clients: [client] }: World,
): OutcomeFact | null {
  if (message.kind !== 'ClientRequest' || message.from !== MANUAL_CLIENT_ID || why === 'Dropped') return null
  const { from, to, serial, command } = message
  const operation = client?.pending.find((pending) => pending.serial === serial)
  if (!operation?.once || !isKeyValueCommand(command)) return null
  return { kind: 'RequestLost', client: from, server: to, command, why }
}

/** Reports a message that the user has delayed or duplicated, once its server has handled it. */
export function findArrival({ id, message }: InFlightMessage, world: World): OutcomeFact | null {
  const { from, to: server, kind } = message
  const isCopy = id.copy > 0
  const wasTouched = world.setup.script.some(({ act }, i) => {
    if (i >= world.interventionCount || act.kind !== (isCopy ? 'Duplicate' : 'Delay')) return false
    return isSameMessageId(isCopy ? { ...act.message, copy: id.copy } : act.message, id)
  })
  if (!wasTouched || !isServer(server)) return null
  return {
    kind: 'MessageArrived',
    server,
    from,
    message: kind,
    isCopy,
    outdated: findOutdated(message, world),
  }
}

function findOutdated(message: Message, world: World): 'term' | 'leaderCommit' | null {
  const server = world.hosts[message.to - 1]?.server
  // These messages can themselves make their recipient start a later term.
  if (message.kind === 'TimeoutNow' || message.kind.startsWith('PreVote')) return null
  if (server === undefined || !('term' in message)) return null
  if (message.term < server.currentTerm) return 'term'
  return message.kind === 'AppendEntries' && message.leaderCommit < server.commitIndex ? 'leaderCommit' : null
}
