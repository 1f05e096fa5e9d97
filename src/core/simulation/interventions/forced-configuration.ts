// Disaster recovery: after a cluster has permanently lost its quorum, an operator declares the surviving servers to be
// the whole cluster. This bypasses Raft's membership changes (§6), so it can lose committed entries.

import { type LogIndex, logIndex, type ServerId, term } from '../../base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '../../raft/model/commands.ts'
import { entryAt, isLogBehind, type Log } from '../../raft/model/log.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import type { Host } from '../cluster/host.ts'
import { committedTermAt, lastCommittedIndexIn } from '../cluster/world-state.ts'
import type { InterventionNoEffectReason, MissingCommittedEntries } from '../model/facts.ts'

/**
 * Makes the survivors the whole configuration. They continue from the most up-to-date log among them, whose server
 * starts an election at once. Has no effect unless all of them are running.
 */
export function executeForcedConfiguration(
  world: SimulationEventContext,
  survivors: readonly ServerId[],
): void {
  const why = findUnavailableSurvivor(world, survivors)
  if (why !== null) return world.fact({ kind: 'NothingToDo', why })
  const hosts = world.hosts.filter(({ id }) => survivors.includes(id))
  const voters = hosts.map(({ id }) => id)
  const { source, lost } = previewForcedConfiguration(world, voters)
  const newTerm = term(1 + Math.max(...hosts.map(({ server }) => server.currentTerm)))
  world.fact({ kind: 'ConfigurationForced', server: source, voters, lost })
  const host = world.hostOf(source) as Host
  host.wasConfigurationForced = true
  world.run(host, { kind: 'ForceConfiguration', voters, term: newTerm })
  world.run(host, { kind: 'ElectionTimeout' })
}

function findUnavailableSurvivor(
  world: SimulationEventContext,
  survivors: readonly ServerId[],
): InterventionNoEffectReason | null {
  for (const server of survivors) {
    const host = world.hostOf(server)
    if (host === undefined) return { kind: 'NoSuchServer', server }
    if (!host.up) return { kind: 'ServerDown', server }
    if (host.paused) return { kind: 'ServerPaused', server }
  }
  return null
}

/** The servers, and the simulator's own record of what has been committed and acknowledged to clients. */
type CommitHistory = Pick<
  SimulationEventContext,
  'hosts' | 'highestCommitIndex' | 'committedTerms' | 'ackedIndexByKey'
>

/** What a forced reconfiguration would do. */
export interface ForcedConfigurationPreview {
  /** The survivor whose log the cluster continues from: the most up-to-date (§5.4.1), then the lowest ID. */
  readonly source: ServerId
  /** The committed entries that this log lacks, or `null` if it has them all. */
  readonly lost: MissingCommittedEntries | null
}

/** Works out what forcing a configuration would lose. `survivors` must name at least one existing server. */
export function previewForcedConfiguration(
  world: CommitHistory,
  survivors: readonly ServerId[],
): ForcedConfigurationPreview {
  const { id: source, log } = world.hosts
    .filter(({ id }) => survivors.includes(id))
    .map(({ server }) => server)
    .reduce((best, server) => (isLogBehind(best.log, server.log) ? server : best))
  return { source, lost: findMissingCommittedEntries(world, log) }
}

function findMissingCommittedEntries(world: CommitHistory, log: Log): MissingCommittedEntries | null {
  const { highestCommitIndex: last, ackedIndexByKey } = world
  // By Log Matching (§5.3), a log that has a committed entry also has all the earlier ones.
  const lastKept = lastCommittedIndexIn(log, world)
  if (lastKept === last) return null
  const writes = [...ackedIndexByKey]
    .filter(([, index]) => index > lastKept)
    .sort(([, a], [, b]) => a - b)
    .map(([key, index]) => ({ index, key, command: findCommittedCommand(world, index) }))
  return { first: logIndex(lastKept + 1), last, writes }
}

/** Returns the key-value command that was committed at `index`, or `null` if no server's log still has it. */
function findCommittedCommand(world: CommitHistory, index: LogIndex): KeyValueCommand | null {
  for (const { server } of world.hosts) {
    if (index <= server.log.lastCompactedIndex || index > server.log.length) continue
    const { term: entryTerm, command } = entryAt(server.log, index)
    if (entryTerm === committedTermAt(world, index) && isKeyValueCommand(command)) return command
  }
  return null
}
