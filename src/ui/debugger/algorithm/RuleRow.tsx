import { Check, ChevronDown, ChevronLeft, ChevronRight, Play, TriangleAlert } from 'lucide-react'
import { memo, useState } from 'react'
import type { EvaluationText } from '#content/algorithm/describe-evaluation.ts'
import { formatRuleTitle, RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { getReason } from '#content/reasons/reasons.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId, RuleOutcome } from '#core/raft/model/rules.ts'
import { listBugsBreakingRule } from '#core/scenario/bugs/catalog.ts'
import { seekToRuleEffect, toggleBreakpoint } from '#services/actions/breakpoints.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { FeatureSlot } from '../../components/extensions/registry.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import './algorithm.css'

/** What came of one evaluation of a rule, as text. */
export interface RuleResult extends EvaluationText {
  readonly outcome: RuleOutcome
}

interface RuleRowProps {
  readonly id: RuleId
  /** One result for each time that the rule was evaluated, or `undefined` if it was not. */
  readonly results: readonly RuleResult[] | undefined
  /** The labels of the enabled bugs that affect this rule, or an empty string. */
  readonly brokenBy: string
  /** Whether the current lesson step highlights this rule. */
  readonly isMarked: boolean
  /** Whether this is the deciding rule. */
  readonly isDeciding: boolean
  readonly isAtBreakpoint: boolean
  /** Whether the user has expanded the row, to see its reason, links and more results. The deciding rule always has links. */
  readonly isExpanded: boolean
  /** Expands a rule, or collapses the expanded one if given `null`. It is `null` for a read-only row. */
  readonly onExpand: ((id: RuleId | null) => void) | null
}

/** The most results to list until a row is expanded, so that a leader with many followers does not fill the panel. */
const MAX_RESULTS = 2

/**
 * One rule with its breakpoint toggle, the values that it was evaluated with, and links that jump to the other times
 * that it took effect, or break it with a deliberate bug.
 */
export const RuleRow = memo(function RuleRow(props: RuleRowProps) {
  const { id, results = [], brokenBy, isMarked, isDeciding, isAtBreakpoint, isExpanded, onExpand } = props
  const run = useRun()
  const [showsBugs, setShowsBugs] = useState(false)
  // An imported trace is only a recording, so it offers no breakpoints, jumps or bugs.
  const hasControls = onExpand !== null && run.capabilities.areRulesKnown
  const showsLinks = isDeciding || isExpanded
  // Collapsing the row also closes its list of bugs.
  if (showsBugs && !isExpanded) setShowsBugs(false)
  const jump = (direction: 1 | -1) => {
    onExpand?.(id)
    void seekToRuleEffect(run, id, direction)
  }
  const toggleBugs = () => {
    // Expand the row so that it keeps its links. Turning on a bug is an event of its own, after which this
    // rule is no longer the deciding one.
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
      {hasControls && <BreakpointToggle id={id} />}
      <div>
        <RuleStatement {...props} />
        {brokenBy !== '' && (
          <p className="algorithm-note">{t('Broken by your settings: {settings}', { settings: brokenBy })}</p>
        )}
        <RuleResults results={results} isExpanded={isExpanded} />
        {isAtBreakpoint && <p className="algorithm-note">{t('Paused at this breakpoint')}</p>}
        {showsLinks && onExpand !== null && (
          <p className="algorithm-actions">
            <PaperSectionLink rule={RULE_TEXT[id].citation} />
            {hasControls && (
              <RuleControls id={id} showsBugs={showsBugs} onJump={jump} onToggleBugs={toggleBugs} />
            )}
          </p>
        )}
        {isExpanded && !showsBugs && <p className="algorithm-reason">{getReason(id).text}</p>}
        {showsBugs && <FeatureSlot name="ruleBugs" rule={id} />}
      </div>
    </li>
  )
})

function BreakpointToggle({ id }: { id: RuleId }) {
  const run = useRun()
  const hasBreakpoint = useRunState(({ breakpoints }) => breakpoints.includes(id))
  return (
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
  )
}

/** The rule's text. Unless the row is read-only, the text is also the button that expands the row. */
function RuleStatement({ id, isMarked, isDeciding, isExpanded, onExpand }: RuleRowProps) {
  const { text, citation } = RULE_TEXT[id]
  const label = isMarked ? <mark>{text}</mark> : text
  if (onExpand === null)
    return (
      <p className="algorithm-text">
        {label} {(isDeciding || isMarked) && <PaperSectionLink rule={citation} />}
      </p>
    )
  return (
    <button
      type="button"
      className="algorithm-text"
      aria-expanded={isDeciding || isExpanded}
      onClick={() => onExpand(isExpanded ? null : id)}
    >
      {label}
    </button>
  )
}

interface RuleControlsProps {
  readonly id: RuleId
  readonly showsBugs: boolean
  readonly onJump: (direction: 1 | -1) => void
  readonly onToggleBugs: () => void
}

/** The buttons that go to the other times that a rule took effect, and that list the bugs that break it. */
function RuleControls({ id, showsBugs, onJump, onToggleBugs }: RuleControlsProps) {
  const canBreak = listBugsBreakingRule(id).length > 0 && isStandaloneSimulator()
  return (
    <>
      <button
        type="button"
        title={t('Go to the previous time this rule took effect')}
        onClick={() => onJump(-1)}
      >
        <ChevronLeft aria-hidden="true" /> {t('Previous time')}
      </button>
      <button type="button" title={t('Go to the next time this rule takes effect')} onClick={() => onJump(1)}>
        {t('Next time')} <ChevronRight aria-hidden="true" />
      </button>
      {canBreak && (
        <button type="button" aria-expanded={showsBugs} onClick={onToggleBugs}>
          {t('Break this rule')} <ChevronDown aria-hidden="true" />
        </button>
      )}
    </>
  )
}

/** Lists a rule's results, and says how many it leaves out. */
function RuleResults({ results, isExpanded }: { results: readonly RuleResult[]; isExpanded: boolean }) {
  // If there are too many results, prefer those that had an effect.
  const effective = results.filter(({ outcome }) => outcome !== 'none')
  const relevant = results.length > MAX_RESULTS && effective.length > 0 ? effective : results
  const listed = isExpanded ? relevant : relevant.slice(0, MAX_RESULTS)
  return (
    <>
      {listed.map((result, i) => (
        <ResultLine key={i} {...result} />
      ))}
      {results.length > listed.length && (
        <p className="algorithm-more">{t('and {count} more', { count: results.length - listed.length })}</p>
      )}
    </>
  )
}

const OUTCOME_ICONS = {
  none: { Icon: Check, label: t('Checked, with no effect:') },
  effect: { Icon: Play, label: t('Took effect:') },
  broken: { Icon: TriangleAlert, label: t('Broken:') },
} as const

function ResultLine({ outcome, condition, action }: RuleResult) {
  const { Icon, label } = OUTCOME_ICONS[outcome]
  return (
    <p className="algorithm-result" data-outcome={outcome}>
      <Icon role="img" aria-label={label} />
      {condition !== '' && <span>{condition} </span>}
      {action !== '' && <b>{action}</b>}
    </p>
  )
}
