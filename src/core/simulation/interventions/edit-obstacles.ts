import {
  type LogIndex,
  logIndex,
  type Micros,
  NEVER,
  type NodeId,
  type ServerId,
  serverId,
} from '../../base/ids.ts'
import type { Message } from '../../raft/model/messages.ts'
import type { Role } from '../../raft/model/server.ts'
import { readMessageField } from '../model/edit.ts'
import type { InterventionNoEffectReason } from '../model/facts.ts'
import type { Edit, MessageId } from '../model/script.ts'

/**
 * The parts of a cluster that decide whether an edit can be made. The simulator and the UI each supply their own view
 * of it.
 */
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

type TargetServer = EditTargets['servers'][number]

/** Returns why a well-formed edit cannot be made in this state, or `null` if it can. */
export function findEditObstacle(edit: Edit, targets: EditTargets): InterventionNoEffectReason | null {
  if ('message' in edit) return findMessageObstacle(edit, targets.findMessage(edit.message))
  const { server } = edit
  const target = targets.servers[server - 1]
  if (target === undefined) return { kind: 'NoSuchServer', server }

  // Persistent state can be edited even on the disk of a crashed server.
  if (edit.kind === 'SetLog') return findIndexObstacle(edit.from - 1, server, target)
  if (edit.kind === 'SetVariable' && edit.name === 'currentTerm') return null
  if (edit.kind === 'SetVariable' && edit.name === 'votedFor')
    return edit.value !== null && edit.value > targets.servers.length
      ? { kind: 'NoSuchServer', server: serverId(edit.value) }
      : null

  // Everything else is volatile.
  if (target.state === 'down') return { kind: 'NoVolatileState', server }
  if (edit.kind === 'SetTimer')
    return target.electionDue === NEVER ? { kind: 'NoElectionTimer', server } : null
  // The variable is commitIndex or lastApplied if the edit names no peer, and otherwise nextIndex or matchIndex.
  const { peer, value } = edit
  if (peer === undefined) return findIndexObstacle(value ?? 0, server, target)
  if (target.role !== 'leader') return { kind: 'NoLeaderState', server }
  return target.peers.some(({ id }) => id === peer) ? null : { kind: 'NotAPeer', server, peer }
}

/** Checks that `index` lies between the end of the server's snapshot and the end of its log, inclusive. */
function findIndexObstacle(
  index: number,
  server: ServerId,
  { lastIndex, snapshot }: TargetServer,
): InterventionNoEffectReason | null {
  if (index > lastIndex) return { kind: 'PastEndOfLog', server, index: logIndex(index), lastIndex }
  const snapshotEnd = snapshot?.lastIncludedIndex ?? logIndex(0)
  return index < snapshotEnd ? { kind: 'InSnapshot', server, lastIndex: snapshotEnd } : null
}

function findMessageObstacle(
  edit: Extract<Edit, { message: MessageId }>,
  message: Message | undefined,
): InterventionNoEffectReason | null {
  const from = edit.message.from as NodeId
  const to = edit.message.to as NodeId
  if (message === undefined) return { kind: 'NoSuchMessage', from, to }
  const field = edit.kind === 'SetMessageField' ? edit.field : 'entries'
  const hasField =
    field === 'entries' ? message.kind === 'AppendEntries' : readMessageField(message, field) !== undefined
  return hasField ? null : { kind: 'NoSuchField', from, message: message.kind, field }
}
