import { useState } from 'react'
import { listRuleVariables, type RuleVariable } from '#content/algorithm/rule-variables.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { formatServerName } from '../../components/format.ts'
import { useIsInWorkbench } from '../../components/hooks/debugger-context.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useDecidingRule } from '../../components/hooks/use-deciding-rule.ts'
import { useCanEditState } from '../../controls/editing/apply-edit.ts'
import { isLostInCrash, type ServerVariable } from '../../controls/editing/EditableState.tsx'
import { findCellPosition, moveFocusByArrowKey } from './table-focus.ts'
import { buildVariableCells, listVariableGroups, type VariableGroup } from './table-model.ts'
import { ServerHeader, StateTable, useTableSource, ValueCell, VariableHeader } from './table-parts.tsx'

/**
 * Shows the variables of the Raft paper's Figure 2, with a row per server. The columns are grouped by whether they
 * survive a crash. A leader's nextIndex and matchIndex for a follower are in that follower's row.
 *
 * The table marks the values that the last event changed, and those that the deciding rule compared or wrote. Its size
 * follows the surrounding font size.
 *
 * While the run is paused, the values can be edited in the simulator and in a slide presentation. They share one tab
 * stop, and the arrow keys move between them.
 */
export function VariablesTable() {
  const isPartial = !useRun().capabilities.isStateKnown
  const isInSimulatorOrTraceViewer = useIsInWorkbench()
  const presenting = useUiState(isPresenting)
  const canEdit = useCanEditState()
  const [focused, setFocused] = useState(FIRST_CELL)
  const clusterState = useTableSource()
  const decidingRule = useDecidingRule()
  if (clusterState === null) return null

  const { servers, settings } = clusterState
  const groups = listVariableGroups(clusterState, isPartial)
  const hasSeveralLeaders = groups.filter(({ leader }) => leader !== null).length > 1
  const columns = groups.flatMap(({ names, leader }) => names.map((name): Column => ({ name, leader })))
  const ruleVariables = decidingRule === null ? [] : listRuleVariables(decidingRule)
  const isUsedByRule = (rowServer: ServerId, column: number) =>
    ruleVariables.some((variable) => isInCell(variable, rowServer, columns[column]))

  const isEditable = canEdit && (isInSimulatorOrTraceViewer || presenting)
  const editableGrid = isEditable
    ? servers.map((server) => columns.map((column) => findEditableVariable(server, column)))
    : []
  // Tab leads to the cell that last had the focus or, if that is not editable, to the first cell.
  const tabStopVariable = editableGrid[focused.row]?.[focused.column] ?? editableGrid[0]?.[0]
  const getCellEditProps = (row: number, column: number) => {
    const variable = editableGrid[row]?.[column]
    return variable && { variable, isTabStop: variable === tabStopVariable }
  }

  // The legend depends on the disks, not on the values, so that it does not come and go during playback.
  const hasSlowDisk = servers.some(
    ({ diskLatency, writing }) => (diskLatency ?? settings.diskLatency) > 0 || writing !== null,
  )
  const legend = isPartial
    ? t('? marks a value that the trace does not record.')
    : hasSlowDisk && t('* marks a value that is not yet on disk, so a crash would lose it.')
  return (
    <StateTable legend={legend}>
      <colgroup />
      {groups.map(({ names }, i) => (
        <colgroup key={i} span={names.length} />
      ))}
      <thead>
        <tr className="state-table-groups">
          <th scope="col" rowSpan={2}>
            <span className="visually-hidden">{t('Server')}</span>
          </th>
          {groups.map((group, i) => (
            <th key={i} scope="colgroup" colSpan={group.names.length} data-durability={group.durability}>
              <span>{describeGroup(group, hasSeveralLeaders)}</span>
            </th>
          ))}
        </tr>
        <tr>
          {groups.flatMap(({ names }, i) =>
            names.map((name) => <VariableHeader key={`${i} ${name}`} name={name} />),
          )}
        </tr>
      </thead>
      <tbody onFocus={({ target }) => setFocused(findCellPosition(target))} onKeyDown={moveFocusByArrowKey}>
        {servers.map((server, row) => (
          <tr key={server.id} data-state={server.state}>
            <ServerHeader server={server} />
            {buildVariableCells(clusterState, groups, server, isPartial).map((cell, i) => (
              <ValueCell
                key={i}
                {...cell}
                isUsedByRule={isUsedByRule(server.id, i)}
                editable={getCellEditProps(row, i)}
              />
            ))}
          </tr>
        ))}
      </tbody>
    </StateTable>
  )
}

const FIRST_CELL = { row: 0, column: 0 }

interface Column {
  readonly name: VariableGroup['names'][number]
  /** For nextIndex and matchIndex, the leader that keeps them, if there is one. */
  readonly leader: ServerViewModel | null
}

/** Whether a variable is the one that the table shows in a server's row and the given column. */
function isInCell(
  { server, name, peer }: RuleVariable,
  rowServer: ServerId,
  column: Column | undefined,
): boolean {
  if (name !== column?.name) return false
  if (peer === null) return server === rowServer
  // This is nextIndex or matchIndex, which the leader `server` keeps about the follower `peer`.
  return peer === rowServer && server === column.leader?.id
}

/** Returns the variable in a server's row and the given column, unless it has no value there. */
function findEditableVariable(server: ServerViewModel, { name, leader }: Column): ServerVariable | undefined {
  // A server that is down right now has lost its volatile variables.
  if (name !== 'nextIndex' && name !== 'matchIndex')
    return isLostInCrash(server, name) ? undefined : { server, name }
  return leader?.peers.some(({ id }) => id === server.id)
    ? { server: leader, name, peer: server.id }
    : undefined
}

/** Returns the heading above a group of columns. A group of one column gets a shorter heading. */
function describeGroup({ durability, names, leader }: VariableGroup, hasSeveralLeaders: boolean): string {
  if (durability === 'persistent') return names.length > 1 ? t('Survives a crash') : t('Survives')
  // These variables should be persistent, but a deliberate bug loses them.
  if (durability === 'forgotten') return names.length > 1 ? t('Bug: lost on restart') : t('Bug: lost')
  if (!names.includes('nextIndex')) return t('Lost in a crash')
  if (leader === null) return t('No leader')
  const server = formatServerName(leader.id)
  return hasSeveralLeaders
    ? t('On {server}, term {term}', { server, term: leader.currentTerm })
    : t('In {server}’s memory', { server })
}
