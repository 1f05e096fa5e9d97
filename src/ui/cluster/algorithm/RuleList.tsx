import { ChevronRight } from 'lucide-react'
import { useLayoutEffect, useRef, useState } from 'react'
import { useShallow } from 'zustand/shallow'
import { groupRulesIntoSections } from '#content/algorithm/rule-text.ts'
import { formatList } from '#core/i18n/join.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { affectsRule } from '#core/scenario/bugs/catalog.ts'
import { selectActiveBugs } from '#services/actions/active-bugs.ts'
import { useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { type RuleResult, RuleRow } from './RuleRow.tsx'
import './algorithm.css'

interface RuleListProps {
  readonly rules: readonly RuleId[]
  /** The rules that were evaluated, in order. The list scrolls to the deciding rule when this changes. */
  readonly results: ReadonlyMap<RuleId, readonly RuleResult[]>
  readonly deciding: RuleId | null
  /** The rules that a lesson step is about. */
  readonly marked?: readonly RuleId[]
  readonly isAtBreakpoint?: boolean
  /** Lists `rules` as given, without sections or controls. */
  readonly compact?: boolean
}

/**
 * Lists rules in collapsible sections. The deciding rule's section comes first and is open. A collapsed section
 * still shows the rules that were evaluated, have a breakpoint, or are marked, broken or expanded.
 */
export function RuleList({
  rules,
  results,
  deciding,
  marked = [],
  isAtBreakpoint = false,
  compact = false,
}: RuleListProps) {
  const breakpoints = useRunState((state) => state.breakpoints)
  const bugs = useThrottledRunState(useShallow(selectActiveBugs))
  const brokenBy = (id: RuleId) =>
    formatList(bugs.filter((bug) => affectsRule(bug, id)).map(({ label }) => label))
  // A section that the user opens stays open. One that the user closes stays closed for the same results only.
  const [choices, setChoices] = useState<Readonly<Record<string, true | typeof results>>>({})
  const [expanded, setExpanded] = useState<RuleId | null>(null)
  // An event without rules, such as breaking one, must not move the row that the user is working in.
  const [ordering, setOrdering] = useState({ deciding, results })
  if (ordering.results !== results || ordering.deciding !== deciding) {
    if (deciding !== null || expanded === null) setOrdering({ deciding, results })
  }
  const scroller = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (scroller.current !== null && results.size > 0 && deciding !== null)
      revealDecidingRule(scroller.current)
  }, [results, deciding])
  const renderRows = (ids: readonly RuleId[], onKeyboardFocus?: () => void) => (
    <ul onFocusCapture={({ target }) => target.matches(':focus-visible') && onKeyboardFocus?.()}>
      {ids.map((id) => (
        <RuleRow
          key={id}
          id={id}
          results={results.get(id)}
          brokenBy={brokenBy(id)}
          isMarked={marked.includes(id)}
          isDeciding={id === deciding}
          isAtBreakpoint={isAtBreakpoint && id === deciding}
          isExpanded={id === expanded}
          onExpand={compact ? null : setExpanded}
        />
      ))}
    </ul>
  )
  if (compact)
    return (
      <div className="algorithm-rules" ref={scroller}>
        {renderRows(rules)}
      </div>
    )
  const sections = groupRulesIntoSections(rules, [
    ...(ordering.deciding === null ? [] : [ordering.deciding, ...ordering.results.keys()]),
    ...marked,
  ])
  return (
    <div className="algorithm-rules" ref={scroller}>
      {sections.map(({ title, rules: all }, i) => {
        const isOpen = choices[title] === true || (i === 0 && choices[title] !== results)
        const shown = isOpen
          ? all
          : all.filter(
              (id) =>
                id === expanded ||
                results.has(id) ||
                marked.includes(id) ||
                breakpoints.includes(id) ||
                brokenBy(id) !== '',
            )
        return (
          <div key={title} className="algorithm-section">
            <h3>
              <button
                type="button"
                aria-expanded={isOpen}
                onClick={() => setChoices({ ...choices, [title]: isOpen ? results : true })}
              >
                <ChevronRight aria-hidden="true" />
                {title}
              </button>
            </h3>
            {/* Keeping the section open steps playback from removing the focused rule. */}
            {shown.length > 0 && renderRows(shown, () => setChoices({ ...choices, [title]: true }))}
          </div>
        )
      })}
    </div>
  )
}

/** Scrolls as little from the top as shows the deciding rule. `scrollIntoView` would also scroll the page. */
function revealDecidingRule(scroller: HTMLElement): void {
  const row = scroller.querySelector<HTMLElement>('[aria-current]')
  if (row !== null)
    scroller.scrollTop = Math.min(row.offsetTop, row.offsetTop + row.offsetHeight - scroller.clientHeight)
}
