import { t } from '#core/i18n/translate.ts'
import { formatServerName } from '../../components/format.ts'
import { useRun } from '../../hooks/run-context.ts'
import { compareStateMachines, type StateMachineComparison, type StateMachineRow } from './table-model.ts'
import { ServerHeader, StateTable, useTableSource, ValueCell, VariableHeader } from './table-parts.tsx'

/**
 * Shows the key-value stores with a row per server and a column per key. Marks the values that the last event
 * changed, and those that differ from the server that is furthest ahead. Its size follows the surrounding
 * font size.
 */
export function StateMachinesTable() {
  const { isRecorded } = useRun()
  const source = useTableSource()
  if (source === null) return null
  const comparison = compareStateMachines(source, isRecorded)
  const { keys, rows } = comparison
  const legend = isRecorded
    ? t('A trace does not record the contents of state machines.')
    : describeMarks(comparison)
  return (
    <StateTable label={t('State machines')} legend={legend}>
      <thead>
        <tr>
          <th scope="col">
            <span className="visually-hidden">{t('Server')}</span>
          </th>
          <VariableHeader name="lastApplied" />
          <th scope="col" className="state-table-status">
            {t('Status')}
          </th>
          {keys.map((key) => (
            <th key={key} scope="col" className="state-table-key" title={key}>
              <span>{key}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody className="state-table-values">
        {rows.map((row) => (
          <tr key={row.server.id} data-state={row.server.state} data-diverged={row.hasDiverged || undefined}>
            <ServerHeader server={row.server} />
            <ValueCell {...row.lastApplied} />
            <td className="state-table-status">{describeStatus(row, isRecorded)}</td>
            {row.values.map((cell, i) => (
              <ValueCell key={keys[i]} {...cell} />
            ))}
          </tr>
        ))}
      </tbody>
    </StateTable>
  )
}

function describeStatus({ server, behindBy, hasDiverged }: StateMachineRow, isRecorded: boolean): string {
  if (server.state === 'down') return t('crashed')
  if (isRecorded) return t('unknown')
  if (hasDiverged) return t('diverged')
  if (behindBy > 0) return t('{count} behind', { count: behindBy })
  return server.store.length === 0 ? t('empty') : t('latest')
}

function describeMarks({ reference, rows }: StateMachineComparison): string {
  const hasDifferences = rows.some(({ values }) => values.some(({ differs }) => differs))
  if (reference !== null && hasDifferences)
    return t('≠ marks a value that differs from the one on {server}.', {
      server: formatServerName(reference.id),
    })
  return rows.some(({ server }) => server.snapshot !== null)
    ? t('The key-value store is lost in a crash and rebuilt from the snapshot and the log.')
    : t('The key-value store is lost in a crash and rebuilt from the log.')
}
