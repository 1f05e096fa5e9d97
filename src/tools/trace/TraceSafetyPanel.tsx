import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { FIGURE_3_PROPERTIES, type SafetyPropertyId } from '#core/check/properties.ts'
import { t } from '#core/i18n/translate.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { formatTraceLines } from './model/text/summary.ts'
import { useTrace } from './trace-context.ts'
import type { TraceCheckResult } from './worker/protocol.ts'
import '#ui/debugger/safety/safety.css'
import '#ui/debugger/panels/panels.css'

/** Lists the safety properties in Figure 3 of the Raft paper, each with the checker's verdict on the open trace. */
export function TraceSafetyPanel() {
  const { result } = useTrace()
  if (result === null) return <p className="panel">{t('The trace is still being checked.')}</p>
  return (
    <div className="panel">
      <h3>
        {tRich('Safety properties <small>in the whole trace</small>', {
          small: (text) => <small>{text}</small>,
        })}
      </h3>
      <ul className="safety-list">
        {FIGURE_3_PROPERTIES.map((id) => (
          <PropertyRow key={id} id={id} result={result} />
        ))}
      </ul>
    </div>
  )
}

const STATE_LABELS = {
  broken: t('violated'),
  unknown: t('not fully checked'),
  holds: t('no violation found'),
} as const

function PropertyRow({ id, result }: { id: SafetyPropertyId; result: TraceCheckResult }) {
  const run = useRun()
  const { name, statement, section } = SAFETY_PROPERTY_TEXT[id]
  const violation = result.violations.find(({ rule }) => rule === id)
  const uncheckedReason = explainIncompleteCheck(id, result)
  const stateWithoutViolation = uncheckedReason === null ? 'holds' : 'unknown'
  const state = violation === undefined ? stateWithoutViolation : 'broken'
  return (
    <li data-state={state}>
      <span className="safety-state">{STATE_LABELS[state]}</span>
      <div>
        <p>
          <b>{name}</b>
          {statement}
        </p>
        {violation !== undefined && (
          <button
            type="button"
            className="text-button"
            onClick={() => seekToEvent(run, violation.eventCount)}
          >
            {formatTraceLines(result, [violation.line])}
          </button>
        )}
        {state === 'unknown' && <p className="safety-explanation">{uncheckedReason}</p>}
      </div>
      <PaperSectionLink className="safety-section" rule={section} />
    </li>
  )
}

/** Says what the trace lacks for a full check of a property, or returns `null` if it lacks nothing. */
function explainIncompleteCheck(id: SafetyPropertyId, result: TraceCheckResult): string | null {
  // An item without rules stands for lines that were not understood, which may affect any rule.
  const unchecked = result.notChecked.find(
    ({ rules }) => rules.length === 0 || rules.some((rule) => rule === id),
  )
  if (unchecked !== undefined) return unchecked.hint
  return result.unreadableLines > 0 ? t('Some lines could not be read.') : null
}
