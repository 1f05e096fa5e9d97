import { compareLogRecency } from '#analysis/queries/cluster.ts'
import { type Claim, stateClaim } from '#content/narration/facts/claim.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { type Cluster, listCommands, nameEntrySet, nameServers } from './problem.ts'
import { type EntrySet, listExtraEntries, listMissingEntries } from './unsettled.ts'

/** Says how logs differ from the first `length` entries of the reference, which include all the committed ones. */
export function describeLogs(
  servers: readonly ServerViewModel[],
  { frame, reference, isSound }: Cluster,
  length: number,
) {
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

const describeUncommitted = (set: EntrySet, frame: Frame): Claim =>
  stateClaim(
    set.entries.length === 0 ? 'uncommittedEntries' : 'uncommittedCommands',
    nameEntrySet(set, frame),
  )

function describeMissing(set: EntrySet, frame: Frame): Claim {
  const values = { ...nameEntrySet(set, frame), count: set.servers.length }
  return stateClaim(set.entries.length === 0 ? 'lackEntries' : 'lackCommands', values)
}
