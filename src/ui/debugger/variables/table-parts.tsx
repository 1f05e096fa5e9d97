import { Crown, Pause, PowerOff } from 'lucide-react'
import { memo, type ReactNode, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName, NO_VALUE, termColor } from '../../components/format.ts'
import { useElementSize } from '../../components/hooks/browser.ts'
import { useThrottledRunState } from '../../components/hooks/run-context.ts'
import { EditableVariable, type ServerVariable } from '../../controls/editing/EditableState.tsx'
import { useServersSelectorIgnoringTimers } from './stable-servers.ts'
import { type StateCell, type TableSource, UNKNOWN } from './table-model.ts'
import './state-table.css'

/** Returns what the table shows, or `null` until the simulation has started. Heartbeats do not cause a render. */
export function useTableSource(): TableSource | null {
  const servers = useThrottledRunState(useServersSelectorIgnoringTimers())
  const changes = useThrottledRunState(({ frame }) => frame?.changes)
  const settings = useThrottledRunState(({ frame }) => frame?.settings)
  return changes === undefined || settings === undefined ? null : { servers, changes, settings }
}

interface StateTableProps {
  /** The line under the table that explains its marks. */
  readonly legend: ReactNode
  readonly children: ReactNode
}

const OVERFLOW_TOLERANCE_PX = 1

/** A table with a row per server. If it does not fit, it scrolls and can be focused to do so. */
export function StateTable({ legend, children }: StateTableProps) {
  const label = t('Variables')
  const viewport = useRef<HTMLElement>(null)
  const table = useRef<HTMLTableElement>(null)
  const content = useElementSize(table, {})
  const visible = useElementSize(viewport, {})
  const isScrollable =
    content.width > visible.width + OVERFLOW_TOLERANCE_PX ||
    content.height > visible.height + OVERFLOW_TOLERANCE_PX
  return (
    <div className="state-table">
      <section
        ref={viewport}
        aria-label={t('{title} table', { title: label })}
        tabIndex={isScrollable ? 0 : undefined}
      >
        <table ref={table} aria-label={label}>
          {children}
        </table>
      </section>
      {legend && <p className="state-table-legend">{legend}</p>}
    </div>
  )
}

/** A column header with a camel-case variable name, which can wrap between its words. */
export function VariableHeader({ name }: { name: string }) {
  const [first, second] = name.split(/(?=[A-Z])/)
  return (
    <th scope="col" translate="no" data-variable={name}>
      {first}
      <wbr />
      {second}
    </th>
  )
}

/** A row header with the server's name, and an icon if it is crashed, paused or a leader. */
export function ServerHeader({ server: { id, state, role, currentTerm } }: { server: ServerViewModel }) {
  return (
    <th scope="row">
      {formatServerName(id)}
      {state === 'down' && <PowerOff role="img" aria-label={t('crashed')} />}
      {state === 'paused' && <Pause role="img" aria-label={t('paused')} />}
      {state === 'up' && role === 'leader' && (
        <Crown role="img" aria-label={t('leader')} color={termColor(currentTerm)} />
      )}
    </th>
  )
}

/** What a screen reader says for the symbols that stand in for a value. */
const PLACEHOLDER_LABELS: Readonly<Record<string, string>> = {
  [NO_VALUE]: t('none'),
  [UNKNOWN]: t('unknown'),
}

interface ValueCellProps extends StateCell {
  /** Whether the Raft rule that decided the last event compared or wrote this value. */
  readonly isUsedByRule: boolean
  /** Set while the value can be edited. */
  readonly editable?: { readonly variable: ServerVariable; readonly isTabStop: boolean } | undefined
}

/** A value. If the last event changed it, the cell is outlined and also shows the old value, struck through. */
export const ValueCell = memo(function ValueCell(cell: ValueCellProps) {
  const { text, isPlaceholder, before, isUnwritten, isUsedByRule, editable } = cell
  const label = isPlaceholder ? PLACEHOLDER_LABELS[text] : undefined
  const value = (
    <span className={isPlaceholder ? 'state-placeholder' : 'state-value'}>
      {label === undefined ? text : <LabeledSymbol text={text} label={label} />}
    </span>
  )
  return (
    <td data-changed={before === undefined ? undefined : ''} data-highlighted={isUsedByRule ? '' : undefined}>
      <span
        className="state-cell"
        title={before ? t('Changed from {before} to {after}', { before, after: text }) : (label ?? text)}
      >
        {before && (
          <>
            <del>{before}</del>
            <LabeledSymbol text="→" label={t('changed to')} />
          </>
        )}
        {editable === undefined ? value : <EditableVariable {...editable}>{value}</EditableVariable>}
        {isUnwritten && <LabeledSymbol text="*" label={t('not yet on disk')} />}
      </span>
    </td>
  )
})

/** A symbol that a screen reader reads as `label`. */
const LabeledSymbol = ({ text, label }: { text: string; label: string }) => (
  <span role="img" aria-label={label}>
    {text}
  </span>
)
