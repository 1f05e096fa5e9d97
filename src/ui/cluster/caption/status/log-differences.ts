// The sentences of the status caption that say how logs differ, such as "S3 lacks x←1". Logs are compared
// with that of the *reference* server: the leader, or else the server with the most up-to-date log. Each
// sentence is a *claim*, kept as an ID and values until it is shown.

import { compareLogRecency } from '#analysis/queries/cluster.ts'
import { type Claim, stateClaim } from '#content/narration/facts/claim.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { type Cluster, listCommands, nameEntrySet, nameServers } from './problem.ts'
import { type EntrySet, listExtraEntries, listMissingEntries } from './unsettled.ts'

interface LogDifferences {
  readonly findings: Claim[]
  /** The commands in the uncommitted entries that the findings name. */
  readonly commands: ClientCommand[]
}

/**
 * Says which entries `servers` have beyond the reference's first `length` entries, and which of those first
 * entries they lack. `length` must cover all the committed entries.
 */
export function describeLogs(
  servers: readonly ServerViewModel[],
  { frame, reference, isSound }: Cluster,
  length: number,
): LogDifferences {
  // If Raft's invariants may be broken, equal terms do not imply equal entries, so say only who differs.
  if (!isSound) {
    const differing = servers.filter((server) => compareLogRecency(server, reference) !== 0)
    const values = { ...nameServers(differing), server: reference.id }
    const finding = stateClaim('logsDiffer', values)
    return { findings: differing.length === 0 ? [] : [finding], commands: [] }
  }
  const uncommitted = listExtraEntries(servers, reference, length)
  return {
    findings: [
      ...uncommitted.map((set) => describeUncommitted(set, frame)),
      ...listMissingEntries(servers, reference, length).map((set) => describeMissing(set, frame)),
    ],
    commands: uncommitted.flatMap(({ entries }) => listCommands(entries)),
  }
}

// In both sentences below, `set.entries` is empty if the commands cannot be named. They then just say "entries".

const describeUncommitted = (set: EntrySet, frame: Frame): Claim =>
  stateClaim(
    set.entries.length === 0 ? 'uncommittedEntries' : 'uncommittedCommands',
    nameEntrySet(set, frame),
  )

function describeMissing(set: EntrySet, frame: Frame): Claim {
  const values = { ...nameEntrySet(set, frame), count: set.servers.length }
  return stateClaim(set.entries.length === 0 ? 'lackEntries' : 'lackCommands', values)
}
