import { Check, ChevronDown, ChevronLeft, ChevronRight, Play, TriangleAlert } from 'lucide-react'
import { memo, useState } from 'react'
import type { EvaluationText } from '#content/algorithm/describe-evaluation.ts'
import { formatRuleTitle, RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId, RuleOutcome } from '#core/raft/model/rules.ts'
import { listBugsBreakingRule } from '#core/scenario/bugs/catalog.ts'
import { toggleBreakpoint } from '#services/actions/breakpoints.ts'
import { seekToRuleEffect } from '#services/actions/playback.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import { FeatureSlot } from '../../extensions/registry.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'

/** What came of one evaluation of a rule, as text. */
export interface RuleResult extends EvaluationText {
  readonly outcome: RuleOutcome
}

interface RuleRowProps {
  readonly id: RuleId
  /** One result for each time that the current event evaluated the rule. */
  readonly results: readonly RuleResult[] | undefined
  /** The labels of the enabled unsafe settings that affect this rule, or an empty string. */
  readonly brokenBy: string
  /** Whether a lesson step is about this rule. */
  readonly isMarked: boolean
  readonly isDeciding: boolean
  readonly isAtBreakpoint: boolean
  /** Whether the rule's links are shown. The deciding rule always shows them. */
  readonly isExpanded: boolean
  /** `null` for a row without controls. */
  readonly onExpand: ((id: RuleId | null) => void) | null
}

/** The most results to list for one rule, so that a leader with many followers does not fill the panel. */
const MAX_RESULTS = 2

/** One rule with its breakpoint toggle, the values that it was evaluated with, and its links. */
export const RuleRow = memo(function RuleRow({
  id,
  results = [],
  brokenBy,
  isMarked,
  isDeciding,
  isAtBreakpoint,
  isExpanded,
  onExpand,
}: RuleRowProps) {
  const run = useRun()
  const { text, citation } = RULE_TEXT[id]
  const [showsBugs, setShowsBugs] = useState(false)
  const hasBreakpoint = useRunState(({ breakpoints }) => breakpoints.includes(id))
  const hasControls = onExpand !== null && !run.isRecorded
  const showsLinks = isDeciding || isExpanded
  const canBreak = showsLinks && listBugsBreakingRule(id).length > 0 && isStandaloneSimulator()
  if (showsBugs && !isExpanded) setShowsBugs(false)
  // The results that had an effect matter most, so they are never the ones left out.
  const effective = results.filter(({ outcome }) => outcome !== 'none')
  const listed = (results.length > MAX_RESULTS && effective.length > 0 ? effective : results).slice(
    0,
    isExpanded ? undefined : MAX_RESULTS,
  )
  const label = isMarked ? <mark>{text}</mark> : text
  const jump = (direction: 1 | -1) => {
    onExpand?.(id)
    void seekToRuleEffect(run, id, direction)
  }
  const toggleBugs = () => {
    // Breaking the rule is an event of its own, after which this row is no longer the deciding one.
    onExpand?.(id)
    setShowsBugs(!showsBugs)
  }
  return (
    <li
      className="algorithm-rule"
      data-rule={id}
      data-evaluated={results.length > 0 || undefined}
      data-marked={isMarked || undefined}
      aria-current={isDeciding ? 'step' : undefined}
    >
      {hasControls && (
        <button
          type="button"
          className="algorithm-breakpoint"
          aria-label={t('Breakpoint on {rule}', { rule: formatRuleTitle(id) })}
          aria-pressed={hasBreakpoint}
          title={hasBreakpoint ? t('Remove the breakpoint') : t('Pause when this rule takes effect')}
          onClick={() => toggleBreakpoint(run, id)}
        >
          <span className="algorithm-dot" data-set={hasBreakpoint ? '' : undefined} />
        </button>
      )}
      <div>
        {onExpand === null ? (
          <p className="algorithm-text">
            {label} {(isDeciding || isMarked) && <PaperSectionLink rule={citation} />}
          </p>
        ) : (
          <button
            type="button"
            className="algorithm-text"
            aria-expanded={showsLinks}
            onClick={() => onExpand(isExpanded ? null : id)}
          >
            {label}
          </button>
        )}
        {brokenBy !== '' && (
          <p className="algorithm-note">{t('Broken by your settings: {settings}', { settings: brokenBy })}</p>
        )}
        {listed.map((result, i) => (
          <ResultLine key={i} {...result} />
        ))}
        {results.length > listed.length && (
          <p className="algorithm-more">{t('and {count} more', { count: results.length - listed.length })}</p>
        )}
        {isAtBreakpoint && <p className="algorithm-note">{t('Paused at this breakpoint')}</p>}
        {showsLinks && onExpand !== null && (
          <p className="algorithm-actions">
            <PaperSectionLink rule={citation} />
            {hasControls && (
              <>
                <button
                  type="button"
                  title={t('Go to the previous time this rule took effect')}
                  onClick={() => jump(-1)}
                >
                  <ChevronLeft aria-hidden="true" /> {t('Previous time')}
                </button>
                <button
                  type="button"
                  title={t('Go to the next time this rule takes effect')}
                  onClick={() => jump(1)}
                >
                  {t('Next time')} <ChevronRight aria-hidden="true" />
                </button>
                {canBreak && (
                  <button type="button" aria-expanded={showsBugs} onClick={toggleBugs}>
                    {t('Break this rule')} <ChevronDown aria-hidden="true" />
                  </button>
                )}
              </>
            )}
          </p>
        )}
        {showsBugs && <FeatureSlot name="ruleBugs" rule={id} />}
      </div>
    </li>
  )
})

const OUTCOME_ICONS = {
  none: [Check, t('Checked, with no effect:')],
  effect: [Play, t('Took effect:')],
  broken: [TriangleAlert, t('Broken:')],
} as const

function ResultLine({ outcome, condition, action }: RuleResult) {
  const [Icon, label] = OUTCOME_ICONS[outcome]
  return (
    <p className="algorithm-result" data-outcome={outcome}>
      <Icon role="img" aria-label={label} />
      {condition !== '' && <span>{condition} </span>}
      {action !== '' && <b>{action}</b>}
    </p>
  )
}
