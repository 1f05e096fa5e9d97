// The *What if* page. Playback controls act on the original run, which the variant follows. Edits go to the variant.
//
// A comparison starts in one of two ways. The user picks "What if…" from a menu, or a step of a lesson asks a what-if
// question. When such a step is presented, the comparison looks like one of the lesson's slides.

import { ChartGantt, ChevronRight, Pause, Play, Undo2, X } from 'lucide-react'
import { type PropsWithChildren, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { splitOffTitle } from '#content/narration/split-off-title.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import { pauseAtTime, stepPlayback, togglePlayback } from '#services/actions/playback.ts'
import { closeWhy, getWhyStore, isWhyOpen, openWhy } from '#services/actions/why.ts'
import { createPresentationKeyBindings, type ViewCommandHandler } from '#services/commands/command.ts'
import { BUILT_IN_UI_COMMANDS, hasActiveRingToolOrSelection } from '#services/commands/core-commands.ts'
import { getCurrentStep, getLessonStore, jumpToStep } from '#services/lesson-player/lesson-state.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { showSavedAnswers } from '#services/sharing/saved-answers.ts'
import {
  activeComparison,
  isPresenting,
  isScreenBlank,
  uiStore,
  useUiState,
} from '#services/ui-state/ui-store.ts'
import { ScreenReaderAnnouncer } from '#ui/caption/ScreenReaderAnnouncer.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { getShortcutHint } from '#ui/components/extensions/command-table.ts'
import { FeatureSlot, type FeatureSlotProps } from '#ui/components/extensions/registry.ts'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { useMediaQuery } from '#ui/components/hooks/browser.ts'
import { RunContext, useRunState } from '#ui/components/hooks/run-context.ts'
import { AskingRunContext, useCurrentStep } from '#ui/components/hooks/use-lesson-state.ts'
import { useKeyboardCommands } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { SimulationClock } from '#ui/components/SimulationClock.tsx'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { ActionBar } from '#ui/controls/actions/ActionBar.tsx'
import { SeekBar } from '#ui/controls/playback/SeekBar.tsx'
import { StepButton } from '#ui/controls/playback/StepButton.tsx'
import { usePresentationZoom, usePresenterActivity } from '#ui/lesson/present-mode/hooks.ts'
import { PresentationBlackout } from '#ui/lesson/present-mode/PresentationBlackout.tsx'
import { usePointerTrail } from '#ui/lesson/present-mode/pointer-trail.ts'
import { useNeedsLogs } from '#ui/lesson/slide/use-needs-logs.ts'
import { MarkupLine, MarkupText } from '#ui/lesson/text/MarkupText.tsx'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { ActiveDialog } from '#ui/workspace/Workspace.tsx'
import { ComparisonPane } from './ComparisonPane.tsx'
import { formatComparisonClaims } from './claims/sentences.ts'
import {
  RunComparisonContext,
  useChanges,
  useComparedRunsSelector,
  useRunComparison,
  useRunDifferences,
  useStartRunComparison,
} from './hooks.ts'
import {
  cancelRunComparison,
  findNextDifference,
  goToNextDifference,
  hasOwnChanges,
} from './state/actions.ts'
import { isComparisonOver, type RunComparison } from './state/comparison.ts'
import { copyComparisonLink } from './state/comparison-link.ts'
import '#ui/controls/playback/playback-bar.css'
import './what-if.css'
import '#ui/lesson/present-mode/present-mode.css'

type Props = FeatureSlotProps['comparisonView']

/** Shows the current simulation beside a copy that the user can change, and plays both in sync. */
export function WhatIfView({ whatIf, ...options }: Props) {
  const comparison = useStartRunComparison(whatIf)
  useEffect(() => {
    if (comparison !== null && whatIf.isShared) showSharedView(comparison, whatIf)
  }, [comparison, whatIf])
  // An effect starts the comparison, so this placeholder is replaced almost immediately.
  if (comparison === null) return <div className="what-if" aria-busy="true" />
  return (
    <RunComparisonContext value={comparison}>
      <AskingRunContext value={comparison.original}>
        <ComparisonLayout {...options} />
      </AskingRunContext>
    </RunComparisonContext>
  )
}

/** The only commands that work in a homework assignment: those that play the runs or act on them. */
const HOMEWORK_COMMANDS = BUILT_IN_UI_COMMANDS.map(({ id }) => id).filter((id) =>
  /^(time|tool|cluster|page)\./.test(id),
)

const ORIGINAL_SIDE = 0
const VARIANT_SIDE = 1

/** @param props.onExplore Opens a scenario in the main simulator. If `null`, the panes offer to keep a run instead. */
function ComparisonLayout({ onExplore, isHomework = false }: Omit<Props, 'whatIf'>) {
  const comparison = useRunComparison()
  const presenting = useUiState(isPresenting)
  const isBlank = useUiState(isScreenBlank)
  useKeyboardCommands({
    target: comparison.variant,
    bindings: comparisonBindings(comparison),
    ...(isHomework && { only: HOMEWORK_COMMANDS }),
  })
  useEffect(() => shareWhy(comparison), [comparison])
  usePresentationZoom()
  usePointerTrail(presenting)
  // On a presented question's slide, CSS uses this to hide the controls while the presenter is not using the pointer.
  const presenterActivity = usePresenterActivity()
  // `getAskedQuestion` reads the UI state itself, so the selector needs no argument.
  const question = useUiState(() => (presenting ? getAskedQuestion(comparison) : null))
  // The scroll position and its setter, which both panes share so that their logs stay aligned.
  const logPosition = useState<number | null>(null)
  const fitsLogsAndTimeline = useMediaQuery('(min-width: 901px) and (min-height: 860px)') && !presenting
  const [prefersTimeline, setPrefersTimeline] = useState(false)
  const stepShowsLogs = useCurrentStep()?.shows.includes('logs') ?? false
  const hasPresenterActed = useStore(comparison.variant.state, () => hasOwnChanges(comparison.variant))
  const needsLogs = useNeedsLogs(comparison.variant, hasPresenterActed)
  // A presented question leaves the space to the rings and their small logs, unless its slide or an action needs more.
  const wantsLogs = question === null || stepShowsLogs || needsLogs
  const shows = chooseHistoryViews({ fitsLogsAndTimeline, prefersTimeline, wantsLogs })
  return (
    <div
      className={presenting ? 'what-if presenting presentation' : 'what-if'}
      data-activity={question === null ? undefined : presenterActivity}
    >
      {presenting ? <ToastRegion /> : <ComparisonHeader isHomework={isHomework} />}
      {question !== null && <QuestionHeading question={question} />}
      <main className="what-if-sides">
        <ComparisonPane
          side={ORIGINAL_SIDE}
          isHomework={isHomework}
          shows={shows}
          logPosition={logPosition}
          onExplore={onExplore}
        />
        <RunContext value={comparison.variant}>
          <ComparisonPane
            side={VARIANT_SIDE}
            shows={shows}
            logPosition={logPosition}
            onExplore={onExplore}
            isHomework={isHomework}
          />
        </RunContext>
        <div className="what-if-drawer" data-side-dialog-container />
      </main>
      <div className="what-if-controls presenter-only">
        <RunContext value={comparison.variant}>
          <section className="what-if-actions" aria-label={t('Change the what-if run')}>
            <ActionBar hasDetails={false} />
          </section>
        </RunContext>
        <ComparisonFooter>
          {!fitsLogsAndTimeline && (
            <Button
              variant="quiet"
              className="what-if-timeline-toggle"
              title={t('Show the timelines instead of the logs')}
              aria-pressed={prefersTimeline}
              onClick={() => setPrefersTimeline(!prefersTimeline)}
            >
              <ChartGantt aria-hidden="true" /> <span>{t('Timeline')}</span>
            </Button>
          )}
        </ComparisonFooter>
      </div>
      <RunContext value={comparison.variant}>
        <ActiveDialog />
        <ScreenReaderAnnouncer />
      </RunContext>
      {presenting && <FeatureSlot name="remoteControl" />}
      {presenting && isBlank && <PresentationBlackout />}
    </div>
  )
}

/** Shows the rest at which a comparison was shared, and "Why?" with each side's subject if that was open. */
function showSharedView({ original, variant }: RunComparison, { scenario }: Props['whatIf']): void {
  const { view } = original.state.getState().scenario
  // The original has opened alone, and so with other beats than a compared run has.
  if (view.stage !== undefined) void original.player.seek(view)
  if (view.why === undefined) return
  const displayed = Promise.all([original.player.settled(), variant.player.settled()])
  void showSavedAnswers(original, view, displayed)
  if (scenario !== undefined) void showSavedAnswers(variant, scenario.view, displayed)
}

/** Makes "Why?" open and close on both sides at once, and close at an edit of the variant. Returns a function that undoes that. */
function shareWhy({ original, variant }: RunComparison): () => void {
  const stopWatchingEdits = variant.state.subscribe(({ operations }, before) => {
    if (operations !== before.operations) closeWhy(original)
  })
  const stopWatchingPanel = getWhyStore(original).subscribe(({ isOpen }, before) => {
    if (isOpen !== before.isOpen) (isOpen ? openWhy : closeWhy)(variant)
  })
  return () => {
    stopWatchingEdits()
    stopWatchingPanel()
  }
}

/** Decides what each pane shows below its ring. */
function chooseHistoryViews(options: {
  fitsLogsAndTimeline: boolean
  prefersTimeline: boolean
  wantsLogs: boolean
}): 'both' | 'timeline' | 'logs' | 'nothing' {
  if (options.fitsLogsAndTimeline) return 'both'
  if (options.prefersTimeline) return 'timeline'
  return options.wantsLogs ? 'logs' : 'nothing'
}

type WhatIfQuestion = Extract<Question, { kind: 'what if' }>

/** Returns the lesson's question that the comparison answers, or `null` if the user started the comparison. */
function getAskedQuestion({ original }: RunComparison): WhatIfQuestion | null {
  const question = getCurrentStep(getLessonStore(original).getState())?.question
  if (question?.kind !== 'what if') return null
  // A lesson that starts a comparison gives it the question's text as its title.
  const isStartedByQuestion = activeComparison()?.title === question.text
  return isStartedByQuestion ? question : null
}

/**
 * The slide heading of a presented comparison. It shows the question's `text` while the runs play, and its `reply`,
 * which explains the result, once they have reached the time `until`.
 */
function QuestionHeading({ question: { text, reply, until } }: { question: WhatIfQuestion }) {
  const { original } = useRunComparison()
  const hasPlayed = useComparedRunsSelector(() => original.player.now >= until)
  const [title, body] = hasPlayed && reply !== '' ? splitOffTitle(reply) : [text, '']
  return (
    <header className="what-if-question" aria-live="polite">
      <h1>
        <MarkupLine text={title} />
      </h1>
      <p>
        <MarkupText text={body} />
      </p>
    </header>
  )
}

/** Shows the what-if question, with buttons to leave, present and share. */
function ComparisonHeader({ isHomework }: { isHomework: boolean }) {
  const comparison = useRunComparison()
  const question = useDefaultTitle()
  const title = useUiState(({ mode }) => mode.comparison?.title)
  return (
    <SiteHeader
      toolbar={
        <>
          <Button
            variant="quiet"
            label={t('Leave comparison')}
            hotkey={getShortcutHint('page.cancel')}
            onClick={() => cancelRunComparison(comparison)}
          >
            <X aria-hidden="true" />
          </Button>
          <h1 className="what-if-title">{title ?? question}</h1>
          {!isHomework && (
            <>
              {' '}
              <CommandButton command="presentation.toggle" className="what-if-present">
                {t('Present')}
              </CommandButton>
              <Button variant="primary" onClick={() => void copyComparisonLink(comparison)}>
                {t('Share')}
              </Button>
            </>
          )}
        </>
      }
    />
  )
}

/** Returns the change as a question, such as "What if S1 crashes?", or the name of the second scenario. */
function useDefaultTitle(): string {
  const { original, variant } = useRunComparison()
  const { question, removed } = useChanges()
  const { name } = variant.state.getState().scenario
  // A variant that has its own name and omits some of the original's script is a scenario in itself, such as
  // another ending of Figure 8. No single question describes it.
  if (removed.length > 0 && name !== original.state.getState().scenario.name) return formatScenarioTitle(name)
  return question ? formatComparisonClaims(question) : t('What if…?')
}

/** The playback controls shared by the original and what-if runs. */
function ComparisonFooter({ children }: PropsWithChildren) {
  const comparison = useRunComparison()
  const playing = useRunState((state) => state.playing)
  const presenting = useUiState(isPresenting)
  const hasSteps = useCurrentStep() !== undefined
  const isOver = useComparedRunsSelector(() => isComparisonOver(comparison))
  const endReason = isOver ? formatComparisonClaims({ id: 'bothHaveEnded' }) : null
  const { seed } = useChanges()
  return (
    <section className="what-if-footer transport" aria-label={t('Playback')}>
      {presenting && (
        <CommandButton command="presentation.back" variant="quiet" className="what-if-back" hideShortcut>
          <Undo2 aria-hidden="true" /> {hasSteps ? t('Back to the lecture') : t('Back to your run')}
        </CommandButton>
      )}
      <div className="transport-main">
        <StepButton direction={-1} />
        <CommandButton
          command="time.play"
          className="transport-play"
          label={playing ? t('Pause') : t('Play')}
          disabledReason={playing ? null : endReason}
        >
          {playing ? <Pause fill="currentColor" strokeWidth={0} /> : <Play fill="currentColor" />}
        </CommandButton>
        <StepButton direction={1} />
        <SimulationClock run={comparison.original} />
      </div>
      <SeekBar />
      <p className="what-if-note">
        {joinSentences(seed ? formatComparisonClaims(seed) : '', t('Log entries that differ are outlined.'))}
      </p>
      {children}
      <DifferenceButtons endReason={endReason} />
    </section>
  )
}

/**
 * A button that seeks to the next difference between the two runs, and is labeled "First difference" until playback
 * reaches one. Once playback is past the first difference, a second button leads back there.
 * @param props.endReason Why nothing more can happen, or `null` while a run goes on.
 */
function DifferenceButtons({ endReason }: { endReason: string | null }) {
  const comparison = useRunComparison()
  const [first] = useRunDifferences(({ times }) => times)
  const next = useComparedRunsSelector(() => findNextDifference(comparison))
  const isPastFirst =
    useComparedRunsSelector(() => comparison.original.player.now > (first ?? Infinity)) && first !== undefined
  return (
    <span className="what-if-jumps">
      {isPastFirst && (
        <Button variant="quiet" onClick={() => pauseAtTime(comparison.original, first)}>
          {t('First difference')}
        </Button>
      )}
      <Button
        disabledReason={
          next === undefined ? (endReason ?? formatComparisonClaims({ id: 'noFurtherDifferences' })) : null
        }
        onClick={() => goToNextDifference(comparison)}
      >
        {next === first ? t('First difference') : t('Next difference')}
        {next !== undefined && <small className="tabular">{formatMillisWithoutUnit(next)} ms</small>}
        <ChevronRight aria-hidden="true" />
      </Button>
    </span>
  )
}

/** Returns the what-if view's command bindings. Playback commands go to the original run, which drives both. */
const comparisonBindings = (comparison: RunComparison): ViewCommandHandler[] => [
  ...createPresentationKeyBindings(
    () => advanceComparison(comparison),
    () => goBackFromComparison(comparison),
  ),
  { id: 'whatIf.leave', run: () => cancelRunComparison(comparison) },
  {
    id: 'time.stepForward',
    run: () => isComparisonOver(comparison) || stepPlayback(comparison.original, 1, comparison.variant),
  },
  { id: 'time.stepBack', run: () => stepPlayback(comparison.original, -1, comparison.variant) },
  { id: 'time.end', run: () => goToLatestMoment(comparison) },
  // Bindings are tried in order, so those above take precedence over these defaults.
  ...BUILT_IN_UI_COMMANDS.filter(({ group }) => group === 'time').map(({ id, run: execute }) => ({
    id,
    run: () => execute?.(comparison.original),
  })),
  {
    id: 'page.cancel',
    enabled: () => isWhyOpen(comparison.original),
    run: () => closeWhy(comparison.original),
  },
  {
    id: 'page.cancel',
    // Leave the comparison only if there is no tool, selection or dialog to cancel first.
    enabled: () => !hasActiveRingToolOrSelection(comparison.variant) && uiStore.getState().dialog === null,
    run: () => cancelRunComparison(comparison),
  },
]

/** Pauses at the latest event that either run has reached. */
const goToLatestMoment = ({ original, variant }: RunComparison): void =>
  pauseAtTime(original, Math.max(original.records.simulatedTo, variant.records.simulatedTo))

/**
 * Handles a presenter's "Next". Outside a lesson, it goes to the next difference, or toggles playback if none is known.
 * In a lesson, it skips to the time at which the comparison ends if the runs are still playing toward it, and otherwise
 * returns to the lesson.
 */
function advanceComparison(comparison: RunComparison): void {
  const { original } = comparison
  if (getLessonStore(original).getState().lesson.steps.length === 0) {
    if (!goToNextDifference(comparison)) togglePlayback(original)
    return
  }
  const until = activeComparison()?.until ?? 0
  const isPlayingToEnd = original.state.getState().playing && original.player.now < until
  if (isPlayingToEnd) return pauseAtTime(comparison.original, until)
  // Once the runs have played to the end, the heading has shown the explanation, so go on to the next step. If they
  // were stopped early, stay on this step, whose slide gives the explanation.
  const isExplained = getAskedQuestion(comparison) !== null && original.player.now >= until
  cancelRunComparison(comparison)
  if (isExplained) void jumpToStep(original, getLessonStore(original).getState().index + 1)
}

/** Handles a presenter's "Back". A comparison that answers a step's question returns to that question. */
function goBackFromComparison(comparison: RunComparison): void {
  const isAnswer = getAskedQuestion(comparison) !== null
  cancelRunComparison(comparison)
  if (isAnswer) void jumpToStep(comparison.original, getLessonStore(comparison.original).getState().index)
}
