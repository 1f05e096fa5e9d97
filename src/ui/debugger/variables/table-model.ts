// Computes the columns and cells of the variables table, which shows the state of Figure 2 with a row per server.
// `isPartial` means that some values are unknown, as in an imported trace.

import { listLeaders } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { displayCommitIndex, displayIndex, displayTerm } from '#core/base/numbering.ts'
import { listPersistentVariables } from '#core/bugs/bugs.ts'
import { t } from '#core/i18n/translate.ts'
import type { LeaderVariableName, ServerVariableName } from '#core/simulation/history/variables.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName, NO_VALUE } from '../../components/format.ts'

/** What the table needs of a frame. `changes` lists what the last event changed. */
export type TableSource = Pick<Frame, 'servers' | 'changes' | 'settings'>

/** One value in a table. */
export interface StateCell {
  /** The value, or one of `NO_VALUE`, `LOST` and `UNKNOWN`. Empty if the variable does not apply. */
  readonly text: string
  /** Whether `text` stands in for a value. */
  readonly isPlaceholder: boolean
  /** The text before the last event, if that event changed it. Empty if the variable did not exist. */
  readonly before?: string
  /** Whether the value is only in memory so far, so that a crash would lose it (Thesis §10.2.1). */
  readonly isUnwritten?: boolean
}

/** Stands for volatile state on a crashed server. */
const LOST = t('lost')
/** Stands for a value that a recorded trace does not show. */
export const UNKNOWN = '?'

const placeholder = (text: string): StateCell => ({ text, isPlaceholder: true })
const notApplicable = (): StateCell => placeholder('')
const valueCell = (value: string | number): StateCell => ({ text: `${value}`, isPlaceholder: false })

/** Adjacent columns of the variables table that a crash affects in the same way. */
export interface VariableGroup {
  /** `forgotten` variables should be persistent, but a deliberate bug loses them in a restart. */
  readonly durability: 'persistent' | 'forgotten' | 'volatile'
  readonly names: readonly (ServerVariableName | LeaderVariableName)[]
  /** For nextIndex and matchIndex, the leader that keeps them, if there is one. `null` for the other variables. */
  readonly leader: ServerViewModel | null
}

/**
 * Returns the column groups of the variables table. Each leader gets a group for its nextIndex and matchIndex, highest
 * term first. In a trace, only the first leader does.
 */
export function listVariableGroups({ servers, settings }: TableSource, isPartial: boolean): VariableGroup[] {
  const persistent = listPersistentVariables(settings)
  const forgotten = (['currentTerm', 'votedFor'] as const).filter((name) => !persistent.includes(name))
  const leaders = isPartial ? listLeaders(servers).slice(0, 1) : listLeaders(servers)
  // Without a leader, nextIndex and matchIndex still get their columns, which are then empty.
  const leadersOfGroups = leaders.length === 0 ? [null] : leaders
  const groups: VariableGroup[] = [
    { durability: 'persistent', names: persistent, leader: null },
    { durability: 'forgotten', names: forgotten, leader: null },
    { durability: 'volatile', names: ['commitIndex', 'lastApplied'], leader: null },
    ...leadersOfGroups.map(
      (leader): VariableGroup => ({ durability: 'volatile', names: ['nextIndex', 'matchIndex'], leader }),
    ),
  ]
  return groups.filter(({ names }) => names.length > 0)
}

/** Returns a server's cells in the variables table, in the order of `groups`. */
export function buildVariableCells(
  source: TableSource,
  groups: readonly VariableGroup[],
  server: ServerViewModel,
  isPartial: boolean,
): StateCell[] {
  return groups.flatMap(({ names, leader }) =>
    names.map((name) => {
      if (name !== 'nextIndex' && name !== 'matchIndex') return serverCell(source, server, name, isPartial)
      if (leader === null || leader === server) return notApplicable()
      return isPartial ? placeholder(UNKNOWN) : leaderCell(source, leader, server.id, name)
    }),
  )
}

const VARIABLE_FORMATS = {
  currentTerm: displayTerm,
  votedFor: formatServerName,
  commitIndex: displayCommitIndex,
  lastApplied: displayIndex,
}

/** The names under which a server's `unrecorded` lists the variables that a trace lacks. No trace has lastApplied. */
const TRACE_FIELDS = { currentTerm: 'term', votedFor: 'vote', commitIndex: 'commit' } as const

/** Returns the cell for a variable that every server has. */
function serverCell(
  { changes }: TableSource,
  server: ServerViewModel,
  name: ServerVariableName,
  isPartial: boolean,
): StateCell {
  const isVolatile = name === 'commitIndex' || name === 'lastApplied'
  const isLost = isVolatile && server.state === 'down'
  const isUnknown = name === 'lastApplied' ? isPartial : server.unrecorded?.includes(TRACE_FIELDS[name])
  if (isUnknown && !isLost) return placeholder(UNKNOWN)
  const format = (value: number | null): StateCell => {
    if (value === null) return placeholder(isVolatile ? LOST : NO_VALUE)
    return valueCell(VARIABLE_FORMATS[name](value))
  }
  const change = changes.find((item) => item.server === server.id && item.name === name)
  return {
    ...format(isLost ? null : server[name]),
    ...(change !== undefined && change.name !== 'store' && { before: format(change.before).text }),
    ...(isUnwritten(server, name) && { isUnwritten: true }),
  }
}

/** Whether a variable differs from its value on disk, because a disk write is still in progress. */
function isUnwritten({ writing, currentTerm, votedFor }: ServerViewModel, name: ServerVariableName): boolean {
  if (writing === null) return false
  const isNewTerm = writing.durableTerm !== currentTerm
  if (name === 'currentTerm') return isNewTerm
  // A vote for the same server in a new term is a different vote.
  return name === 'votedFor' && (writing.durableVote !== votedFor || (isNewTerm && votedFor !== null))
}

/** Returns the cell for the nextIndex or matchIndex that a leader keeps about a follower. */
function leaderCell(
  { changes }: TableSource,
  leader: ServerViewModel,
  follower: ServerId,
  name: LeaderVariableName,
): StateCell {
  const peer = leader.peers.find(({ id }) => id === follower)
  if (peer === undefined) return notApplicable()
  const change = changes.find(
    (item) => item.server === leader.id && item.name === name && item.peer === follower,
  )
  return { ...valueCell(peer[name]), ...(change !== undefined && { before: `${change.before ?? ''}` }) }
}
