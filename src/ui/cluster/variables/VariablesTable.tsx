import { useState } from 'react'
import { listRuleVariables } from '#content/algorithm/rule-highlights.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { formatServerName } from '../../components/format.ts'
import { useIsInWorkbench } from '../../hooks/debugger-context.ts'
import { useRun } from '../../hooks/run-context.ts'
import { useCanEditState } from '../editing/apply-edit.ts'
import { isLostInCrash, type ServerVariable } from '../editing/EditableState.tsx'
import { useDecidingRule } from '../selectors/deciding-rule.ts'
import { findCellPosition, moveFocusByArrowKey } from './table-focus.ts'
import { buildVariableCells, listVariableGroups, type VariableGroup } from './table-model.ts'
import { ServerHeader, StateTable, useTableSource, ValueCell, VariableHeader } from './table-parts.tsx'

/**
 * Shows the variables of Figure 2 with a row per server, grouped by whether they survive a crash, and marks
 * those that the last event changed or its deciding rule used.
 * Its size follows the surrounding font size. While the run is paused, the simulator and present mode let the
 * values be edited. They share one tab stop, and the arrow keys move between them.
 */
export function VariablesTable() {
  const { isRecorded } = useRun()
  const [isInWorkbench, presenting, canEdit] = [
    useIsInWorkbench(),
    useUiState(isPresenting),
    useCanEditState(),
  ]
  const [focused, setFocused] = useState(FIRST_CELL)
  const source = useTableSource()
  const deciding = useDecidingRule()
  if (source === null) return null
  const { servers, settings } = source
  const groups = listVariableGroups(source, isRecorded)
  const hasRivals = groups.filter(({ leader }) => leader !== null).length > 1
  const columns = groups.flatMap(({ names, leader }) => names.map((name) => ({ name, leader })))
  const used = deciding === null ? [] : listRuleVariables(deciding)
  const isUsedByRule = (row: ServerId, column: number) =>
    used.some(
      ({ server, name, peer }) =>
        name === columns[column]?.name &&
        (peer ?? server) === row &&
        (peer === null || server === columns[column].leader?.id),
    )
  const variables =
    canEdit && (isInWorkbench || presenting)
      ? servers.map((server) => columns.map((column) => findEditableVariable(server, column)))
      : []
  const tabStop = variables[focused.row]?.[focused.column] ?? variables[0]?.[0]
  const findEditable = (row: number, column: number) => {
    const variable = variables[row]?.[column]
    return variable && { variable, isTabStop: variable === tabStop }
  }
  // The legend depends on the disks, not on the values, so that it does not come and go during playback.
  const hasSlowDisk = servers.some(
    ({ diskLatency, writing }) => (diskLatency ?? settings.diskLatency) > 0 || writing !== null,
  )
  const legend = isRecorded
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
              <span>{describeGroup(group, hasRivals)}</span>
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
            {buildVariableCells(source, groups, server, isRecorded).map((cell, i) => (
              <ValueCell
                key={i}
                {...cell}
                isUsedByRule={isUsedByRule(server.id, i)}
                editable={findEditable(row, i)}
              />
            ))}
          </tr>
        ))}
      </tbody>
    </StateTable>
  )
}

const FIRST_CELL = { row: 0, column: 0 }

/** Returns the variable in a server's row and the given column, unless it has no value there. */
function findEditableVariable(
  server: ServerViewModel,
  { name, leader }: { name: VariableGroup['names'][number]; leader: ServerViewModel | null },
): ServerVariable | undefined {
  if (name !== 'nextIndex' && name !== 'matchIndex')
    return isLostInCrash(server, name) ? undefined : { server, name }
  return leader?.peers.some(({ id }) => id === server.id)
    ? { server: leader, name, peer: server.id }
    : undefined
}

function describeGroup({ durability, names, leader }: VariableGroup, hasRivals: boolean): string {
  if (durability === 'persistent') return names.length > 1 ? t('Survives a crash') : t('Survives')
  if (durability === 'forgotten') return names.length > 1 ? t('Bug: lost on restart') : t('Bug: lost')
  if (!names.includes('nextIndex')) return t('Lost in a crash')
  if (leader === null) return t('No leader')
  const server = formatServerName(leader.id)
  return hasRivals
    ? t('On {server}, term {term}', { server, term: leader.currentTerm })
    : t('In {server}’s memory', { server })
}
