import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useMemo, useState } from 'react'
import { findDecidingRule } from '#content/algorithm/deciding-rule.ts'
import { describeEvaluation } from '#content/algorithm/describe-evaluation.ts'
import { formatInputTitle, listInputArguments } from '#content/algorithm/describe-input.ts'
import { RULE_IDS, RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { findMostImportantFact } from '#content/narration/fact-highlights.ts'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { describeDuration, formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { HandledInput } from '#core/simulation/history/notable-events.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { clearBreakpoints } from '#services/actions/playback.ts'
import { tRich } from '../../components/rich-message.ts'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { useStepRules } from '../../hooks/use-lesson-state.ts'
import { RuleList } from './RuleList.tsx'
import type { RuleResult } from './RuleRow.tsx'
import { usePointerActivity, useShownEvent } from './use-shown-event.ts'
import './algorithm.css'

type ShownEvent = Frame['lastEvent']

/**
 * Lists the rules of Raft, and shows which of them the current event evaluated and with what values. It fills
 * its parent's height, scrolls to keep the deciding rule in view, and scales with the surrounding font size.
 * @param compact Shows only the rules that the current event evaluated, without any controls.
 */
export function AlgorithmPanel({ compact = false }: { compact?: boolean }) {
  const [isPointedAt, pointerHandlers] = usePointerActivity()
  const isHeld = !compact && isPointedAt
  const event = useShownEvent(isHeld)
  const ruleStop = useRunState((state) => state.ruleStop)
  const inputs = useMemo(
    () => event?.inputs?.filter(({ evaluations }) => evaluations.length > 0) ?? [],
    [event],
  )
  const [picked, setPicked] = useState<HandledInput | null>(null)
  const deciding = findDecidingRule(
    picked !== null && inputs.includes(picked) ? [picked] : inputs,
    ruleStop?.rule,
  )
  const handled = deciding?.handled
  const results = useMemo(() => collectResults(handled), [handled])
  const settings = useThrottledRunState(({ frame, scenario }) => frame?.settings ?? scenario.settings)
  const breakpoints = useRunState((state) => state.breakpoints)
  const marked = useStepRules()
  // A rule of an extension that has been turned off can still run, or still have a breakpoint to remove.
  const rules = compact
    ? [...results.keys()]
    : RULE_IDS.filter(
        (id) => (RULE_TEXT[id].isEnabled?.(settings) ?? true) || results.has(id) || breakpoints.includes(id),
      )
  return (
    <div className="algorithm" data-compact={compact || undefined} {...pointerHandlers}>
      <div className="algorithm-heading">
        <EventHeading event={event} handled={handled} />
        {!compact && handled !== undefined && inputs.length > 1 && (
          <InputPicker inputs={inputs} handled={handled} onPick={setPicked} />
        )}
      </div>
      <RuleList
        rules={rules}
        marked={marked}
        results={results}
        deciding={deciding?.evaluation.rule ?? null}
        isAtBreakpoint={
          ruleStop?.isBreakpoint === true &&
          ruleStop.event === event?.event &&
          ruleStop.rule === deciding?.evaluation.rule
        }
        compact={compact}
      />
      {!compact && <BreakpointSummary count={breakpoints.length} isHeld={isHeld} />}
    </div>
  )
}

/** Groups an input's evaluations by rule, in order of first evaluation. A leader evaluates some once per follower. */
function collectResults(handled: HandledInput | undefined): ReadonlyMap<RuleId, readonly RuleResult[]> {
  const results = new Map<RuleId, RuleResult[]>()
  for (const evaluation of handled?.evaluations ?? []) {
    const { rule, outcome } = evaluation
    results.set(rule, [...(results.get(rule) ?? []), { outcome, ...describeEvaluation(evaluation) }])
  }
  return results
}

function EventHeading({ event, handled }: { event: ShownEvent; handled: HandledInput | undefined }) {
  if (event === null)
    return (
      <>
        <h2>{t('The rules of Raft')}</h2>
        <p>{t('As servers handle messages and timeouts, the rules that they evaluate are marked here.')}</p>
      </>
    )
  const time = t('at {time}', { time: describeDuration(event.at) })
  const failure = event.facts.find(({ kind }) => kind === 'Impossible')
  const fact = failure ?? (handled === undefined ? findMostImportantFact(event.facts) : undefined)
  const sentence = fact && formatEventSentenceAsText({ ...describeFact(fact), rule: null })
  return (
    <>
      <h2>{handled === undefined ? t('No rule was evaluated') : formatInputTitle(handled)}</h2>
      <p className="algorithm-arguments">
        {[time, ...(handled === undefined ? [] : listInputArguments(handled))].map((text) => (
          <span key={text}>{text} </span>
        ))}
      </p>
      {sentence && <p>{sentence}</p>}
    </>
  )
}

interface InputPickerProps {
  readonly inputs: readonly HandledInput[]
  readonly handled: HandledInput
  readonly onPick: (handled: HandledInput | null) => void
}

/** Pages through the inputs of an event that has several, such as the queue of a resumed server. */
function InputPicker({ inputs, handled, onPick }: InputPickerProps) {
  const index = inputs.indexOf(handled)
  const pick = (by: number) => () => onPick(inputs.at((index + by) % inputs.length) ?? null)
  return (
    <p className="algorithm-actions">
      <button type="button" aria-label={t('Previous input')} onClick={pick(-1)}>
        <ChevronLeft aria-hidden="true" />
      </button>
      {t('Input {number} of {count} in this event', { number: index + 1, count: inputs.length })}
      <button type="button" aria-label={t('Next input')} onClick={pick(1)}>
        <ChevronRight aria-hidden="true" />
      </button>
    </p>
  )
}

function BreakpointSummary({ count, isHeld }: { count: number; isHeld: boolean }) {
  const run = useRun()
  const playing = useRunState((state) => state.playing)
  return (
    <div className="algorithm-footer algorithm-actions">
      {count > 0 ? (
        <>
          <span className="algorithm-dot" data-set="" />
          {t('{count, plural, one {# breakpoint} other {# breakpoints}}', { count })}
          <button type="button" onClick={() => clearBreakpoints(run)}>
            {t('Clear all')}
          </button>
        </>
      ) : (
        <span>
          {tRich('Select {circle} to set a breakpoint.', {
            circle: <span className="algorithm-dot" role="img" aria-label={t('a rule’s circle')} />,
          })}
        </span>
      )}
      <span className="algorithm-footer-end">
        {isHeld && playing ? <span>{t('Updates paused')}</span> : <PaperSectionLink rule="Fig. 2" />}
      </span>
    </div>
  )
}
