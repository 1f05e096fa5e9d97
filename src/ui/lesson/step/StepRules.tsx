import { groupRulesIntoSections, RULE_IDS } from '#content/algorithm/rule-text.ts'
import { t } from '#core/i18n/translate.ts'
import { useAllStepRules, useStepRules } from '../../components/hooks/use-lesson-state.ts'
import { RuleList } from '../../debugger/algorithm/RuleList.tsx'
import { useDebuggerTab } from '../../debugger/DebuggerPane.tsx'
import './step-rules.css'
import '../../debugger/algorithm/algorithm.css'

/** A step only quotes rules. It does not show how a server evaluated them. */
const NO_RESULTS = new Map()

/**
 * Shows the part of the Algorithm panel that the lesson's current step teaches, with the step's rules marked. Renders
 * nothing if there are none, or while the debugger pane is open. The rules are withheld until the step's question is
 * answered, because they could give the answer away.
 * @param props.reservesRoom Whether withheld rules take up their space, so that nothing moves when they appear.
 */
export function StepRules({ reservesRoom = false }) {
  const taughtRules = useAllStepRules()
  const isWithheld = useStepRules().length === 0
  const hasDebugger = useDebuggerTab() !== null
  if (taughtRules.length === 0 || hasDebugger || (isWithheld && !reservesRoom)) return null
  const sections = groupRulesIntoSections(
    RULE_IDS.filter((id) => taughtRules.includes(id)),
    taughtRules,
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
          <RuleList rules={rules} marked={taughtRules} results={NO_RESULTS} deciding={null} compact />
        </div>
      ))}
    </section>
  )
}
