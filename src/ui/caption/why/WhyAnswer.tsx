// The answer to "Why?": about the caption or what the user has pointed at, with links to examples, or else the list of
// what led here.

import { dequal } from 'dequal'
import { ChevronDown, ChevronRight, CornerUpLeft, X } from 'lucide-react'
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { highlightServers } from '#core/scenario/step.ts'
import type { Run } from '#engine/client/run/run.ts'
import { isCaptionAbout } from '#narrator/about/explain-subject.ts'
import type { Argument } from '#narrator/arguments/argument.ts'
import { toAnswer } from '#narrator/explain-caption.ts'
import { canGoToAppend, goToAppend } from '#services/actions/go-to-append.ts'
import { getWhyStore, openWhy, type WhyState } from '#services/actions/why.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { formatMillisWithoutUnit } from '../../components/format.ts'
import { whyCannotShowDebugger } from '../../components/hooks/debugger-state.ts'
import { useRun, useRunState, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { useAnnouncedText } from '../../components/hooks/use-announced-text.ts'
import { useLessonPlayback, useShowsStep } from '../../components/hooks/use-lesson-state.ts'
import { useCaption } from '../use-caption.ts'
import { CauseList } from './CauseList.tsx'
import { findCauseSubject } from './cause-subject.ts'
import { ExampleLinks } from './ExampleLinks.tsx'
import { useFutureSearch } from './entry-futures.ts'
import { AnswerLinks } from './FutureLinks.tsx'
import { ReasonText } from './ReasonText.tsx'
import { SubjectText } from './SubjectText.tsx'
import { explainShownCaption, findShownAnswers } from './shown-answer.ts'
import { useStepReason } from './use-step-reason.ts'
import './why.css'

export interface Props {
  /** The run whose "Why?" opens the panel, if that is not the one explained, as in a comparison. */
  readonly opener?: Run
  /** Whether to say what is explained, in a view that has a caption of another kind. */
  readonly namesEvent?: boolean
}

/** The answer as a panel of its own, which takes the focus. It closes instead if a lesson's question is open. */
export function OpenWhyPanel({ onClose, ...props }: Props & { onClose: () => void }) {
  const panel = useRef<HTMLElement>(null)
  const refusal = useLessonPlayback(whyCannotShowDebugger)
  const close = useEffectEvent(onClose)
  useEffect(() => {
    panel.current?.focus({ preventScroll: true })
    if (refusal === null) return
    showToast(refusal)
    close()
  }, [refusal])
  // The panel can grow after it opens, as when the search for examples ends.
  useEffect(() => {
    const observer = new ResizeObserver(() => panel.current?.scrollIntoView({ block: 'nearest' }))
    if (panel.current !== null) observer.observe(panel.current)
    return () => observer.disconnect()
  }, [])
  if (refusal !== null) return null
  return (
    <section className="why-panel" aria-label={t('Why?')} tabIndex={-1} ref={panel}>
      <WhyAnswer {...props}>
        <Button variant="quiet" className="why-close" label={t('Close')} onClick={onClose}>
          <X aria-hidden="true" />
        </Button>
      </WhyAnswer>
    </section>
  )
}

/** What fills the panel: its body, the links below that, and the buttons that switch to another view. */
type Parts = Record<'text' | 'links' | 'views', ReactNode>

/**
 * Follows the subject and the caption, unless the list of causes is unfolded. Both fill the same elements, so that the
 * button that unfolds the list keeps the focus.
 */
export function WhyAnswer({ children, ...props }: Props & { children?: ReactNode }) {
  const run = useRun()
  const { causes, subject } = useStore(getWhyStore(run))
  const { isLoading } = useCaption()
  const isUnfolded = causes !== null
  const answerParts = useAnswerParts(props, !isUnfolded)
  const { text, links, views } = isUnfolded ? getCauseParts(run, causes) : answerParts
  const body = useRef<HTMLDivElement>(null)
  useAnnouncedText(body, !isUnfolded)
  return (
    <div
      className="why"
      data-unfolded={isUnfolded || undefined}
      data-has-subject={subject !== null || undefined}
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard has to be able to scroll it. */}
      <div className="why-body" tabIndex={0} ref={body} aria-live="off" aria-busy={isLoading}>
        {text}
      </div>
      <div className="why-links">
        {links}
        <div className="why-views">
          <PastButton />
          {views}
        </div>
      </div>
      {children}
    </div>
  )
}

/** Returns the list of causes, and the button that leads back to where it was unfolded. */
const getCauseParts = (run: Run, causes: NonNullable<WhyState['causes']>): Parts => ({
  text: <CauseList key={causes.event} {...causes} />,
  links: (
    <button type="button" onClick={() => void run.player.seek(causes.from)}>
      <CornerUpLeft aria-hidden="true" />
      {t('Back to {time} ms', { time: formatMillisWithoutUnit(causes.from.at) })}
    </button>
  ),
  views: null,
})

/**
 * Returns the answer's text, its links to examples, and the button that switches to the general reason. That choice is
 * remembered while the answer is not shown, but its evidence is then not highlighted.
 */
function useAnswerParts({ opener, namesEvent = false }: Props, isShown: boolean): Parts {
  const run = useRun()
  const { text: captionText, isLoading } = useCaption()
  // The answer is read from the player, and follows it.
  useThrottledRunState(({ frame }) => frame)
  const moment = run.player.getMoment()
  const named = useStepReason({ isEnabled: !namesEvent })
  const { caption = null, subject = null } = moment ? findShownAnswers(run, moment, named) : {}
  const found = useFutureSearch(moment, subject?.uncommitted)
  const [prefersGeneral, setPrefersGeneral] = useState(false)
  const hasSpecifics = subject !== null || caption?.argument !== undefined
  const general = caption ?? (moment && subject && toAnswer(subject.reason, moment.frame, run.capabilities))
  const evidence = caption?.argument?.evidence ?? subject?.evidence
  useHighlights(isShown && !prefersGeneral ? evidence : undefined)
  // Where a step's text has replaced the caption, the answer starts with its headline.
  const showsHeadline = (useShowsStep() || namesEvent) && named === undefined && subject === null
  return {
    text: !isLoading && (
      <>
        {showsHeadline && <p className="why-event">{captionText?.headline}</p>}
        {!general && <p>{t('No rule of Raft decides this.')}</p>}
        {general && (prefersGeneral || caption) && (
          <ReasonText answer={general} argument={prefersGeneral ? undefined : general.argument} />
        )}
        {subject && !prefersGeneral && (
          <SubjectText answer={subject} hasDiagram={!caption?.argument?.diagram} />
        )}
      </>
    ),
    links: moment && (
      <AnswerLinks moment={moment} entry={prefersGeneral ? undefined : subject?.uncommitted} found={found}>
        {general && <ExampleLinks id={general.id} opener={opener ?? run} />}
      </AnswerLinks>
    ),
    views: hasSpecifics && (
      <button type="button" onClick={() => setPrefersGeneral(!prefersGeneral)}>
        {prefersGeneral ? t('In this run') : t('In general')}
      </button>
    ),
  }
}

/** Leads into the past: to the append of an entry that is the subject, or else to the causes of the caption. */
function PastButton() {
  const run = useRun()
  const { causes, subject } = useStore(getWhyStore(run))
  const { text } = useCaption()
  const moment = run.player.getMoment()
  const isFolded = causes === null
  if (isFolded && subject?.kind === 'entry')
    return (
      canGoToAppend(run, subject) && (
        <button type="button" onClick={() => void goToAppend(run, subject)}>
          <CornerUpLeft aria-hidden="true" />
          {t('Go to its append')}
        </button>
      )
    )
  const isAboutCaption = moment !== null && (subject === null || isCaptionAbout(moment, subject))
  // A learner's program does not report what its decisions depend on.
  const hasCauses = text !== null && isAboutCaption && !run.capabilities.showsCode
  if (isFolded && !hasCauses) return null
  const toggle = () =>
    openWhy(run, isFolded && moment ? findCauseSubject(run, explainShownCaption(run, moment)?.id) : undefined)
  return (
    <button type="button" aria-expanded={!isFolded} onClick={toggle}>
      {isFolded ? <ChevronRight aria-hidden="true" /> : <ChevronDown aria-hidden="true" />}
      {t('What led here')}
    </button>
  )
}

/** Points out an argument's evidence in the ring and the logs, unless the run is playing. */
function useHighlights(evidence: Argument['evidence'] | undefined): void {
  const store = getWhyStore(useRun())
  const isPlaying = useRunState(({ playing }) => playing)
  const { servers = [], index } = (!isPlaying && evidence) || {}
  const entries = index ? servers.map((server) => ({ kind: 'entry', server, index }) as const) : []
  const highlights = [...highlightServers(...servers), ...entries]
  useEffect(() => {
    if (!dequal(highlights, store.getState().highlights)) store.setState({ highlights })
  })
  useEffect(() => () => store.setState({ highlights: [] }), [store])
}
