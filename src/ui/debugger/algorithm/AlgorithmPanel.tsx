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
import { useRun, useRunState, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { useStepRules } from '../../components/hooks/use-lesson-state.ts'
import { tRich } from '../../components/rich-message.ts'
import { PaperSectionLink } from '../../components/rich-text.tsx'
import { RuleList } from './RuleList.tsx'
import type { RuleResult } from './RuleRow.tsx'
import { usePointerActivity, useShownEvent } from './use-shown-event.ts'
import './algorithm.css'

type ShownEvent = Frame['lastEvent']

/**
 * Lists the rules of Figure 2 and of Raft's extensions, and shows which of them the current event evaluated and with
 * what values, for one of the event's inputs at a time. It fills its parent's height, scrolls to keep the deciding rule
 * in view, and scales with the surrounding font size.
 * @param compact Shows only the rules that the current event evaluated, without any controls.
 */
export function AlgorithmPanel({ compact = false }: { compact?: boolean }) {
  const [isPointedAt, pointerHandlers] = usePointerActivity()
  // While the user reaches for a control, playback must not move it by showing another event.
  const isFrozen = !compact && isPointedAt
  const event = useShownEvent(isFrozen)
  // Set if playback stopped for one rule: at its breakpoint, or after a jump to where it took effect.
  const ruleStop = useRunState((state) => state.ruleStop)
  const inputs = useMemo(
    () => event?.inputs?.filter(({ evaluations }) => evaluations.length > 0) ?? [],
    [event],
  )
  const [pickedInput, setPickedInput] = useState<HandledInput | null>(null)
  const isPickCurrent = pickedInput !== null && inputs.includes(pickedInput)
  const deciding = findDecidingRule(isPickCurrent ? [pickedInput] : inputs, ruleStop?.rule)
  const handled = deciding?.handled
  const results = useMemo(() => collectResults(handled), [handled])
  const settings = useThrottledRunState(({ frame, scenario }) => frame?.settings ?? scenario.settings)
  const breakpoints = useRunState((state) => state.breakpoints)
  const lessonRules = useStepRules()
  // The rules of an extension that is turned off are hidden, unless they ran anyway or still have a
  // breakpoint that the user may want to remove.
  const isListed = (id: RuleId) =>
    (RULE_TEXT[id].isEnabled?.(settings) ?? true) || results.has(id) || breakpoints.includes(id)
  const rules = compact ? [...results.keys()] : RULE_IDS.filter(isListed)
  const isAtBreakpoint =
    ruleStop?.isBreakpoint === true &&
    ruleStop.event === event?.event &&
    ruleStop.rule === deciding?.evaluation.rule
  return (
    <div className="algorithm" data-compact={compact || undefined} {...pointerHandlers}>
      <div className="algorithm-heading">
        <EventHeading event={event} handled={handled} />
        {!compact && handled !== undefined && inputs.length > 1 && (
          <InputPicker inputs={inputs} handled={handled} onPick={setPickedInput} />
        )}
      </div>
      <RuleList
        rules={rules}
        marked={lessonRules}
        results={results}
        deciding={deciding?.evaluation.rule ?? null}
        isAtBreakpoint={isAtBreakpoint}
        compact={compact}
      />
      {!compact && <BreakpointSummary count={breakpoints.length} isFrozen={isFrozen} />}
    </div>
  )
}

/**
 * Groups an input's evaluations by rule, in order of first evaluation. A rule can have several results,
 * because a leader evaluates some rules once per follower.
 */
function collectResults(handled: HandledInput | undefined): ReadonlyMap<RuleId, readonly RuleResult[]> {
  const results = new Map<RuleId, RuleResult[]>()
  for (const evaluation of handled?.evaluations ?? []) {
    const { rule, outcome } = evaluation
    results.set(rule, [...(results.get(rule) ?? []), { outcome, ...describeEvaluation(evaluation) }])
  }
  return results
}

/** Names the input that the server handled, with the time and the input's arguments. */
function EventHeading({ event, handled }: { event: ShownEvent; handled: HandledInput | undefined }) {
  if (event === null)
    return (
      <>
        <h2>{t('The rules of Raft')}</h2>
        <p>{t('As servers handle messages and timeouts, the rules that they evaluate are marked here.')}</p>
      </>
    )
  const time = t('at {time}', { time: describeDuration(event.at) })
  // A failed invariant (`Impossible`) is always described. Otherwise, a sentence about the event is needed
  // only if no rule was evaluated.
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
  // Paging wraps around at both ends.
  const pickNext = (direction: 1 | -1) => onPick(inputs.at((index + direction) % inputs.length) ?? null)
  return (
    <p className="algorithm-actions">
      <button type="button" aria-label={t('Previous input')} onClick={() => pickNext(-1)}>
        <ChevronLeft aria-hidden="true" />
      </button>
      {t('Input {number} of {count} in this event', { number: index + 1, count: inputs.length })}
      <button type="button" aria-label={t('Next input')} onClick={() => pickNext(1)}>
        <ChevronRight aria-hidden="true" />
      </button>
    </p>
  )
}

/** The footer: how many breakpoints are set, or how to set one, and whether the panel has stopped updating. */
function BreakpointSummary({ count, isFrozen }: { count: number; isFrozen: boolean }) {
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
        {isFrozen && playing ? <span>{t('Updates paused')}</span> : <PaperSectionLink rule="Fig. 2" />}
      </span>
    </div>
  )
}
