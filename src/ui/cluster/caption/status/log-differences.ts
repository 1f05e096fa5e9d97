import { compareLogRecency } from '#analysis/queries/cluster.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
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
    const values = { ...nameServers(differing), server: formatNodeName(reference.id) }
    const finding = t('The log on {servers} differs from {server}’s.', values)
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

const describeUncommitted = (set: EntrySet, frame: Frame): string =>
  set.entries.length === 0
    ? t('There are uncommitted entries on {servers}.', nameEntrySet(set, frame))
    : t(
        /* id: statusUncommitted */ '{commands} {count, plural, one {is} other {are}} on {servers}, but not committed.',
        nameEntrySet(set, frame),
      )

function describeMissing(set: EntrySet, frame: Frame): string {
  const values = { ...nameEntrySet(set, frame), count: set.servers.length }
  return set.entries.length === 0
    ? t('{servers} {count, plural, one {is} other {are}} missing entries.', values)
    : t(/* id: statusMissing */ '{servers} {count, plural, one {lacks} other {lack}} {commands}.', values)
}
