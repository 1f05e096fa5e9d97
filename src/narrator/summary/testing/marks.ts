// Checks what a panel shows apart from its words.

import { dequal } from 'dequal'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { MAX_PANEL_COLUMNS, type SummaryPanel, type SummaryPosition } from '../summary.ts'
import { getEntryKey, hasEntry, listSides, type RunHistory } from './history.ts'
import { haveSameItems, type Part } from './part.ts'
import type { ServerState } from './replay.ts'

/** Returns the names of the marks that are wrong. */
export const listWrongMarks = (panel: SummaryPanel, part: Part): string[] =>
  Object.entries(MARK_ORACLES).flatMap(([name, isRight]) => (isRight(panel, part) ? [] : name))

const MARK_ORACLES: Record<string, (panel: SummaryPanel, part: Part) => boolean> = {
  'from and to': ({ from, to }, { run }) => isConsistent(from, run) && isConsistent(to, run),
  term: ({ term, heading }) => term === (heading.id === 'leads' ? heading.term : null),
  servers: ({ servers }, { end }) =>
    dequal(
      servers.map(({ id, state, role, currentTerm, lastIndex }) => [id, state, role, currentTerm, lastIndex]),
      end.servers.map(({ id, state, role, term, log }) => [id, state, role, term, log.length]),
    ),
  entries: (panel, part) =>
    checkServers(panel, part, (drawn, server) =>
      dequal(drawn.entries.map(getEntryKey), listDrawnEntries(server, panel).map(getEntryKey)),
    ),
  'committed entries': (panel, part) =>
    checkServers(panel, part, (drawn, { log, lastCompactedIndex }) => {
      const firstOpen = log.slice(lastCompactedIndex).find((entry) => !part.isCommitted(entry))
      return drawn.commitIndex === (firstOpen === undefined ? log.length : firstOpen.index - 1)
    }),
  columns({ columns: { first, last } }, { end }) {
    const length = Math.max(...end.servers.map(({ log }) => log.length))
    const differing = Array.from({ length }, (_, i) => i + 1).filter((index) =>
      end.servers.some(({ log }) => {
        const entry = log[index - 1]
        return entry !== undefined && end.servers.some((other) => !hasEntry(other.log, entry))
      }),
    )
    return (
      first >= 1 &&
      last <= length &&
      (length === 0 || first <= last) &&
      last - first < MAX_PANEL_COLUMNS &&
      (differing.length === 0 || differing.some((index) => index >= first && index <= last))
    )
  },
  sides: ({ sides }, { end }) => dequal(sides, listSides(end)),
  newEntries: (panel, { start, end }) =>
    haveSameItems(
      panel.newEntries.map(({ server, index }) => `${server}/${index}`),
      end.servers.flatMap((server) =>
        listDrawnEntries(server, panel)
          .filter((entry) => !hasEntry(start.servers[server.id - 1]?.log ?? [], entry))
          .map(({ index }) => `${server.id}/${index}`),
      ),
    ),
  votes: ({ election }, part) =>
    election === null ||
    haveSameItems(
      election.votes.map(({ voter, candidate }) => `${voter}/${candidate}`),
      part
        .soFar(part.run.votes)
        .filter(({ term }) => term === election.term)
        .map(({ after, candidate }) => `${after.id}/${candidate}`),
    ),
  hasViolation: ({ hasViolation }, { end }) => hasViolation === end.violations.length > 0,
}

/** Whether a position's time and its number of events denote the same place. */
function isConsistent({ at, skip, eventCount }: SummaryPosition, { steps }: RunHistory): boolean {
  const events = steps.slice(1)
  const countAtTime = events.filter((step) => step.at === at).length
  return events.filter((step) => step.at < at).length + Math.min(skip, countAtTime) === eventCount
}

const checkServers = (
  panel: SummaryPanel,
  { end }: Part,
  isRight: (drawn: ServerViewModel, server: ServerState) => boolean,
): boolean =>
  end.servers.every((server) => {
    const drawn = panel.servers[server.id - 1]
    return drawn !== undefined && isRight(drawn, server)
  })

const listDrawnEntries = ({ log, lastCompactedIndex }: ServerState, { columns }: SummaryPanel) =>
  log.slice(Math.max(lastCompactedIndex, columns.first - 1), columns.last)
