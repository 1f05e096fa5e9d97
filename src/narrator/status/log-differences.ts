import { compareLogRecency } from '#analysis/queries/cluster.ts'
import { type Claim, stateClaim } from '#content/narration/facts/claim.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { type Cluster, listCommands, nameEntrySet, nameServers } from './problem.ts'
import { type EntrySet, isDoomed, listExtraEntries, listMissingEntries } from './unsettled.ts'

interface LogDifferences {
  readonly findings: Claim[]
  /** The commands in the uncommitted entries that the findings name. */
  readonly commands: ClientCommand[]
}

/**
 * Compares the logs of `servers` with the first `length` entries of the log of `Cluster.mostUpToDate`. Says which of
 * those entries they lack, and which other entries they have.
 * @param length At least the number of committed entries, because any other entries are called uncommitted.
 */
export function describeLogs(
  servers: readonly ServerViewModel[],
  { frame, mostUpToDate, isSound }: Cluster,
  length: number,
): LogDifferences {
  // If Raft's invariants may be broken, equal terms no longer prove that entries are equal, so name no entries.
  // A different last term or length still proves that two logs differ, so name those servers.
  if (!isSound) {
    const differing = servers.filter((server) => compareLogRecency(server, mostUpToDate) !== 0)
    const values = { ...nameServers(differing), server: mostUpToDate.id }
    const finding = stateClaim('logsDiffer', values)
    return { findings: differing.length === 0 ? [] : [finding], commands: [] }
  }
  const uncommitted = listExtraEntries(servers, mostUpToDate, length)
  return {
    findings: [
      ...uncommitted.map((set) => describeUncommitted(set, frame)),
      ...listMissingEntries(servers, mostUpToDate, length).map((set) => describeMissing(set, frame)),
    ],
    commands: uncommitted.flatMap(({ entries }) => listCommands(entries)),
  }
}

/** Whether a sentence can list the commands. If they are too many, unknown or absent, it just says "entries". */
const canListCommands = ({ entries }: EntrySet): boolean => entries.length > 0

function describeUncommitted(set: EntrySet, frame: Frame): Claim {
  const values = nameEntrySet(set, frame)
  // A command can start a sentence, but a phrase such as "entry 11" cannot.
  const areNamed = canListCommands(set) && !values.commands.some((command) => 'isUnseen' in command)
  if (!areNamed) return stateClaim('uncommittedEntries', values)
  const areDoomed = set.entries.every((entry) => isDoomed(frame, entry))
  return stateClaim(areDoomed ? 'doomedCommands' : 'uncommittedCommands', values)
}

function describeMissing(set: EntrySet, frame: Frame): Claim {
  // Here `count` chooses between "lacks" and "lack", so it must count the servers instead of the commands.
  const values = { ...nameEntrySet(set, frame), count: set.servers.length }
  return stateClaim(canListCommands(set) ? 'lackCommands' : 'lackEntries', values)
}
