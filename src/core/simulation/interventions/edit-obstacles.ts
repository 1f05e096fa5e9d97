// Decides whether an edit can be made. The simulator and the page ask the same question, each with its own view.

import { type LogIndex, logIndex, type Micros, NEVER, type NodeId, serverId } from '../../base/ids.ts'
import type { Message } from '../../raft/model/messages.ts'
import type { Role } from '../../raft/model/server.ts'
import { readMessageField } from '../model/edit.ts'
import type { InterventionNoEffectReason } from '../model/facts.ts'
import type { Edit, MessageId } from '../model/script.ts'

/** The parts of a cluster that decide whether an edit can be made. */
export interface EditTargets {
  /** In order of ID. */
  readonly servers: readonly {
    readonly state: 'up' | 'down' | 'paused'
    readonly role: Role
    readonly lastIndex: LogIndex
    readonly electionDue: Micros
    readonly snapshot: { readonly lastIncludedIndex: LogIndex } | null
    readonly peers: readonly { readonly id: number }[]
  }[]
  findMessage(name: MessageId): Message | undefined
}

/** Returns why a valid edit cannot be made in this state, or `null` if it can. */
export function findEditObstacle(edit: Edit, targets: EditTargets): InterventionNoEffectReason | null {
  if ('message' in edit) return findMessageObstacle(edit, targets.findMessage(edit.message))
  const { server } = edit
  const target = targets.servers[server - 1]
  if (target === undefined) return { kind: 'NoSuchServer', server }
  const { state, role, lastIndex, snapshot, peers } = target
  const checkInLog = (index: number): InterventionNoEffectReason | null => {
    if (index > lastIndex) return { kind: 'PastEndOfLog', server, index: logIndex(index), lastIndex }
    const covered = snapshot?.lastIncludedIndex ?? logIndex(0)
    return index < covered ? { kind: 'InSnapshot', server, lastIndex: covered } : null
  }
  // Persistent state can be edited on the disk of a crashed server.
  if (edit.kind === 'SetLog') return checkInLog(edit.from - 1)
  if (edit.kind === 'SetVariable' && edit.name === 'currentTerm') return null
  if (edit.kind === 'SetVariable' && edit.name === 'votedFor')
    return edit.value !== null && edit.value > targets.servers.length
      ? { kind: 'NoSuchServer', server: serverId(edit.value) }
      : null
  if (state === 'down') return { kind: 'NoVolatileState', server }
  if (edit.kind === 'SetTimer')
    return target.electionDue === NEVER ? { kind: 'NoElectionTimer', server } : null
  const { peer, value } = edit
  if (peer === undefined) return checkInLog(value ?? 0)
  if (role !== 'leader') return { kind: 'NoLeaderState', server }
  return peers.some(({ id }) => id === peer) ? null : { kind: 'NotAPeer', server, peer }
}

function findMessageObstacle(
  edit: Extract<Edit, { message: MessageId }>,
  message: Message | undefined,
): InterventionNoEffectReason | null {
  const [from, to] = [edit.message.from as NodeId, edit.message.to as NodeId]
  if (message === undefined) return { kind: 'NoSuchMessage', from, to }
  const field = edit.kind === 'SetMessageField' ? edit.field : 'entries'
  const hasField =
    field === 'entries' ? message.kind === 'AppendEntries' : readMessageField(message, field) !== undefined
  return hasField ? null : { kind: 'NoSuchField', from, message: message.kind, field }
}
