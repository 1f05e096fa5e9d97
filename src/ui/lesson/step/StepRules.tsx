import { groupRulesIntoSections, RULE_IDS } from '#content/algorithm/rule-text.ts'
import { t } from '#core/i18n/translate.ts'
import { RuleList } from '../../cluster/algorithm/RuleList.tsx'
import { useDebuggerTab } from '../../debugger/DebuggerPane.tsx'
import { useAllStepRules, useStepRules } from '../../hooks/use-lesson-state.ts'
import './step-rules.css'

const NO_RESULTS = new Map()

/**
 * The part of the Algorithm panel that the current lesson step teaches, with the step's rules marked. Renders
 * nothing if there are none, or while the debugger pane is open.
 * @param reservesRoom Takes up its room unseen until the step's question is answered, so that the answer moves nothing.
 */
export function StepRules({ reservesRoom = false }) {
  const marked = useAllStepRules()
  const isWithheld = useStepRules().length === 0
  const hasDebugger = useDebuggerTab() !== null
  if (marked.length === 0 || hasDebugger || (isWithheld && !reservesRoom)) return null
  const sections = groupRulesIntoSections(
    RULE_IDS.filter((id) => marked.includes(id)),
    marked,
  )
  return (
    <section
      className="step-rules algorithm"
      aria-label={t('Algorithm')}
      data-compact=""
      data-withheld={isWithheld || undefined}
    >
      {sections.map(({ title, rules }) => (
        <div key={title}>
          <h2>{t('Algorithm: {title}', { title })}</h2>
          <RuleList rules={rules} marked={marked} results={NO_RESULTS} deciding={null} compact />
        </div>
      ))}
    </section>
  )
}
