// What a panel's picture shows of the logs.

import { max, min, range } from 'd3-array'
import { logIndex } from '#core/base/ids.ts'
import { entriesBetween, type Log } from '#core/raft/model/log.ts'
import { buildSimulatedServerViewModel } from '#engine/worker/frame.ts'
import { holds, isCommittedBy } from './entry-lives.ts'
import { readCondition } from './faults.ts'
import type { PartView } from './line.ts'
import { within } from './parts.ts'
import { MAX_PANEL_COLUMNS, type SummaryPanel } from './summary.ts'

/** Logs that are no longer than this are shown whole. Of longer ones, at least this many columns are. */
const MIN_COLUMNS = 5

/** Returns the servers at a part's end, with the columns of their logs that matter. */
export function buildPanelLogs(
  view: PartView,
): Pick<SummaryPanel, 'servers' | 'columns' | 'sides' | 'newEntries'> {
  const { account, part, world } = view
  const columns = chooseColumns(view)
  const window = { first: logIndex(columns.first), columns: columns.last - columns.first + 1 }
  const findCommitIndex = (log: Log) => {
    const entries = entriesBetween(log, logIndex(1), logIndex(log.length))
    const open = entries.find((entry) => !isCommittedBy(account.lives.lifeOf(entry), part.to.eventCount))
    return logIndex(open ? open.index - 1 : log.length)
  }
  const servers = world.hosts.map((host) => ({
    ...buildSimulatedServerViewModel(host, world, [], window),
    commitIndex: findCommitIndex(host.server.log),
  }))
  const changes = within(account.lives.changes, part).filter(({ kind }) => kind !== 'committed')
  const newEntries = servers.flatMap(({ id: server, entries }) =>
    entries.flatMap((entry) => {
      const life = account.lives.lifeOf(entry)
      // An entry is new only if the part first adds it to this log, and not if it removes it and brings it back.
      const firstChange = changes.find((change) => change.server === server && change.life === life)
      return firstChange?.kind === 'added' ? { server, index: entry.index } : []
    }),
  )
  return { servers, columns, sides: readCondition(world).sides, newEntries }
}

/** Shows the logs from just before the first place at which they differ, or at which the part erased an entry. */
function chooseColumns({ account, part, world }: PartView): SummaryPanel['columns'] {
  const logs = world.hosts.map(({ server }) => server.log)
  const longest = max(logs, ({ length }) => length) ?? 0
  const differs = (index: number) => {
    const holders = (account.lives.byIndex[index] ?? []).map((life) => logs.filter((log) => holds(log, life)))
    return !holders.some(({ length }) => length === logs.length)
  }
  const firstDifferent = range(1, longest + 1).find(differs) ?? longest
  const erased = within(account.lives.changes, part).filter(({ kind }) => kind === 'erased')
  const firstErased = min(erased, ({ life }) => life.entry.index) ?? longest
  const isErasureNear = longest - firstErased < MAX_PANEL_COLUMNS - 1
  const firstToShow = Math.min(firstDifferent, isErasureNear ? firstErased : longest)
  const first = Math.max(1, Math.min(firstToShow - 1, longest - MIN_COLUMNS + 1))
  // Show the first entry if it would be the only hidden one, because an ellipsis takes as much room.
  if (longest - first < MAX_PANEL_COLUMNS - 1 && first === 2) return { first: 1, last: longest }
  if (longest - first < MAX_PANEL_COLUMNS) return { first, last: longest }
  // The logs differ in more columns than there is room for. The last of those are the most recent.
  const last = range(longest, 0, -1).find(differs) ?? longest
  return { first: Math.max(1, last - MIN_COLUMNS + 1), last }
}
