import { ChevronRight } from 'lucide-react'
import { useLayoutEffect, useRef, useState } from 'react'
import { useShallow } from 'zustand/shallow'
import { groupRulesIntoSections } from '#content/algorithm/rule-text.ts'
import { formatList } from '#core/i18n/join.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { affectsRule } from '#core/scenario/bugs/catalog.ts'
import { selectActiveBugs } from '#services/actions/active-bugs.ts'
import { useRunState, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { type RuleResult, RuleRow } from './RuleRow.tsx'
import './algorithm.css'

interface RuleListProps {
  readonly rules: readonly RuleId[]
  /** The results of each rule that was evaluated, in order. A new map scrolls the deciding rule into view. */
  readonly results: ReadonlyMap<RuleId, readonly RuleResult[]>
  /** The rule that best explains what the server did in the current event, if any. */
  readonly deciding: RuleId | null
  /** The rules that the current lesson step asks to highlight. */
  readonly marked?: readonly RuleId[]
  /** Whether playback is paused at the deciding rule's breakpoint. */
  readonly isAtBreakpoint?: boolean
  /** Lists `rules` as given, without sections or controls. */
  readonly compact?: boolean
}

/**
 * How the user last left a section. A section that was opened stays open. One that was closed remembers the
 * `results` on screen at the time, so that it can open again if it comes first for later results.
 */
type SectionToggle =
  { readonly isOpen: true } | { readonly isOpen: false; readonly results: RuleListProps['results'] }

/**
 * Lists rules in collapsible sections. The deciding rule's section comes first and is open. A collapsed
 * section still shows the rules that were evaluated, have a breakpoint, or are marked, broken or expanded.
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
  const formatBugsIn = (id: RuleId) =>
    formatList(bugs.filter((bug) => affectsRule(bug, id)).map(({ label }) => label))
  const isBroken = (id: RuleId) => bugs.some((bug) => affectsRule(bug, id))
  const [toggleByTitle, setToggleByTitle] = useState<Readonly<Record<string, SectionToggle>>>({})
  const [expanded, setExpanded] = useState<RuleId | null>(null)

  // The sections are ordered by `orderedFor`, a copy of the props that normally follows them. It is frozen while a
  // row is expanded and no rule is deciding, as just after the user turns on a bug, so that the row does not move.
  const [orderedFor, setOrderedFor] = useState({ deciding, results })
  const isOrderOutdated = orderedFor.results !== results || orderedFor.deciding !== deciding
  const isOrderFrozen = expanded !== null && deciding === null
  if (isOrderOutdated && !isOrderFrozen) setOrderedFor({ deciding, results })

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
          brokenBy={formatBugsIn(id)}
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

  const evaluatedRules =
    orderedFor.deciding === null ? [] : [orderedFor.deciding, ...orderedFor.results.keys()]
  const sections = groupRulesIntoSections(rules, [...evaluatedRules, ...marked])
  const isShownWhenCollapsed = (id: RuleId) =>
    id === expanded || results.has(id) || marked.includes(id) || breakpoints.includes(id) || isBroken(id)
  return (
    <div className="algorithm-rules" ref={scroller}>
      {sections.map(({ title, rules: sectionRules }, i) => {
        const toggle = toggleByTitle[title]
        const wasClosedForTheseResults = toggle?.isOpen === false && toggle.results === results
        const isOpenByDefault = i === 0 && !wasClosedForTheseResults
        const isOpen = toggle?.isOpen || isOpenByDefault
        const visibleRules = isOpen ? sectionRules : sectionRules.filter(isShownWhenCollapsed)
        const open = () => setToggleByTitle({ ...toggleByTitle, [title]: { isOpen: true } })
        const close = () => setToggleByTitle({ ...toggleByTitle, [title]: { isOpen: false, results } })
        return (
          <div key={title} className="algorithm-section">
            <h3>
              <button type="button" aria-expanded={isOpen} onClick={isOpen ? close : open}>
                <ChevronRight aria-hidden="true" />
                {title}
              </button>
            </h3>
            {/* Keyboard focus opens the section, so that playback cannot remove the focused rule. */}
            {visibleRules.length > 0 && renderRows(visibleRules, open)}
          </div>
        )
      })}
    </div>
  )
}

/**
 * Scrolls the list just far enough from its top to show the whole deciding rule, or the rule's start if it is
 * taller than the list. `scrollIntoView` would also scroll the page.
 */
function revealDecidingRule(scroller: HTMLElement): void {
  const row = scroller.querySelector<HTMLElement>('[aria-current]')
  if (row === null) return
  const scrollTopToShowEnd = row.offsetTop + row.offsetHeight - scroller.clientHeight
  scroller.scrollTop = Math.min(row.offsetTop, scrollTopToShowEnd)
}
