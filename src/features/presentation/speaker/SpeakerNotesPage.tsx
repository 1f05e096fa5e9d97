// The audience window is in charge of a presentation. It sends its status over a channel, and the speaker window
// reproduces the slide in a `Run` of its own and sends commands back.

import { ChevronLeft, ChevronRight, ListTree, MonitorOff, Search } from 'lucide-react'
import { useEffect, useState } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { cancelWaitingActions } from '#services/actions/waiting-actions.ts'
import type { UiCommandId } from '#services/commands/command.ts'
import { hasActiveRingToolOrSelection } from '#services/commands/core-commands.ts'
import { showsCluster } from '#services/lesson-player/current-step.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { useCaption } from '#ui/caption/use-caption.ts'
import { WaysOn } from '#ui/caption/WaysOn.tsx'
import { WhyPanel } from '#ui/caption/why/WhyPanel.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { usePageTitle } from '#ui/components/hooks/browser.ts'
import { useOfferWhy } from '#ui/components/hooks/pointing.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { useFocusRecovery } from '#ui/components/keyboard/focus.ts'
import { useKeyboardCommands } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { WithServerNames } from '#ui/components/WithServerNames.tsx'
import { SINGLE_EVENT_BINDINGS, usePrefersSingleEvents } from '#ui/controls/playback/step-commands.ts'
import { usePointerTrail } from '#ui/lesson/present-mode/pointer-trail.ts'
import { showSlidePage } from '#ui/lesson/slide/slide-pages.ts'
import { DialogAndFileDropOverlays } from '#ui/workspace/Workspace.tsx'
import { getMainLesson, getPresentedStepNumber, useOfferPresentedLesson } from '../control/navigation.ts'
import { createSlideKeyBindings } from '../control/slide-keys.ts'
import { useClicker } from '../control/use-clicker.ts'
import { useTypedStep } from '../control/use-typed-step.ts'
import { PresentedSlide } from '../slides/PresentedSlide.tsx'
import type { PresentationStatus, PresenterCommand, SpeakerWindowChannel } from './channel.ts'
import { mirrorPresentation } from './mirror.ts'
import { NextSlide } from './NextSlide.tsx'
import { toPictureFractions } from './picture-fractions.ts'
import { SpeakerActions } from './SpeakerActions.tsx'
import { SpeakerClock } from './SpeakerClock.tsx'
import { SpeakerNotes } from './SpeakerNotes.tsx'
import './speaker.css'

/** How long the speaker window waits for a status message before it treats the presentation as closed. */
const DISCONNECT_TIMEOUT_MS = 4000

/** The smallest text in this window's reduced copy of the slide. */
const MIN_FONT_SIZE_PX = 11

/** The speaker window: mirrors the slide, shows notes, answers and the next slide, and controls the presentation. */
export function SpeakerNotesPage({ presentationId }: { presentationId: string }) {
  const [run, setRun] = useState<Run | null>(null)
  const [channel, setChannel] = useState<SpeakerWindowChannel<PresenterCommand> | null>(null)
  const [status, setStatus] = useState<PresentationStatus | null>(null)
  useFocusRecovery()
  usePageTitle(t('Speaker notes'))
  useEffect(() => {
    const mirror = new Run()
    // Only the audience window plays. This copy stays paused, and seeks to each position that it is sent.
    pausePlayback(mirror)
    // Start the animation loop, and then the worker that simulates.
    mirror.player.start()
    mirror.start()
    let disconnectTimer: number | undefined
    const newChannel = mirrorPresentation(mirror, presentationId, (newStatus) => {
      clearTimeout(disconnectTimer)
      disconnectTimer = window.setTimeout(() => setStatus(null), DISCONNECT_TIMEOUT_MS)
      setStatus(newStatus)
    })
    setRun(mirror)
    setChannel(newChannel)
    return () => {
      clearTimeout(disconnectTimer)
      newChannel.close()
      mirror.close()
    }
  }, [presentationId])
  if (run === null || channel === null) return null
  if (status === null) return <Disconnected />
  return (
    <RunContext value={run}>
      <div className="speaker">
        <main className="speaker-main">
          <WithServerNames>
            <div className="speaker-slide" ref={(slide) => void (slide && showSlidePage(slide, status.page))}>
              <PresentedSlide minFontSize={MIN_FONT_SIZE_PX} eventText={<RestText />} why={<Why />} />
            </div>
            <SpeakerActions isPlaying={status.playback === 'playing'} send={channel.send} />
          </WithServerNames>
        </main>
        <div className="speaker-side" data-side-dialog-container>
          <aside className="speaker-notes" aria-label={t('Notes')}>
            <SpeakerClock />
            <WithServerNames>
              <SpeakerNotes isSuspended={status.isSuspended} hasDialog={status.hasDialog} />
            </WithServerNames>
          </aside>
          {status.upcoming !== null && <NextSlide upcoming={status.upcoming} />}
        </div>
        <SpeakerControls status={status} send={channel.send} />
        <ToastRegion />
        <DialogAndFileDropOverlays />
      </div>
    </RunContext>
  )
}

const Disconnected = () => (
  <main className="speaker-missing">
    <h1>{t('The lecture is not open')}</h1>
    <p>
      {t(
        'This window shows your notes and the next slide while the lecture runs in another window of this browser.',
      )}
    </p>
  </main>
)

/** This window shows only a caption's headline, except where the run waits for the speaker. */
function RestText() {
  const { text } = useCaption()
  return (
    text?.isPlanRest && (
      <p>
        {text.detail}
        <WaysOn />
      </p>
    )
  )
}

/** The answer to "Why?", which `mirrorPresentation` keeps the same in both windows. */
function Why() {
  const hasCluster = useLessonState(showsCluster)
  useOfferWhy(hasCluster)
  return hasCluster && <WhyPanel />
}

const LOCAL_COMMAND_PREFIXES = ['tool.', 'cluster.', 'time.why', 'presentation.goToStep']
const LOCAL_DIALOGS = [
  'dialog.settings',
  'dialog.rules',
  'dialog.findViolation',
  'dialog.palette',
  'dialog.outline',
  'dialog.shortcuts',
]

/**
 * Whether a command runs in the speaker window instead of the audience window. These commands need the speaker's
 * selection or further input. `mirrorPresentation` forwards what they change.
 */
const runsInSpeakerWindow = (id: UiCommandId): boolean =>
  LOCAL_DIALOGS.includes(id) || LOCAL_COMMAND_PREFIXES.some((prefix) => id.startsWith(prefix))

/** Buttons and keys with which the speaker window controls the presentation in the audience window. */
function SpeakerControls({
  status,
  send,
}: {
  status: PresentationStatus
  send: (command: PresenterCommand) => void
}) {
  // The presenter has left the lesson after editing its scenario or opening a comparison of two runs.
  const { isBlank, isSuspended, nextLabel, hasDialog } = status
  const stepNumber = useLessonState(getPresentedStepNumber)
  const stepCount = useLessonState((state) => getMainLesson(state).lesson.steps.length)
  const goToStep = (newStepNumber: number) => send({ kind: 'goToStep', stepNumber: newStepNumber })
  // List the lesson's steps in this window's outline and command palette.
  useOfferPresentedLesson({
    goToStep,
    showDetour: (lesson, entry, style) => send({ kind: 'showDetour', lesson, stepNumber: entry, style }),
  })
  const { typed, bindings: typedStepBindings } = useTypedStep(goToStep)
  useClicker()
  usePointerTrail(true, (piece) => send({ kind: 'point', piece: toPictureFractions(piece) }))
  /** Returns a binding that runs a command in the audience window. */
  const forwardCommand = (id: UiCommandId) => ({ id, run: () => send({ kind: 'command', id }) })
  const next = forwardCommand('presentation.next')
  const back = forwardCommand('presentation.back')
  // While the debugger is open, the arrow keys move by single simulator events, as in the audience window.
  const singleEventBindings = usePrefersSingleEvents()
    ? SINGLE_EVENT_BINDINGS.filter(({ id }) => status.commands.includes(id))
    : []
  const hasSteps = () => stepCount > 0
  useKeyboardCommands({
    bindings: [
      next,
      back,
      ...createSlideKeyBindings({
        next: next.run,
        back: back.run,
        hasSteps,
        hasLeftLesson: () => isSuspended,
      }),
      ...singleEventBindings.map((binding) => ({ ...binding, ...forwardCommand(binding.id) })),
      ...typedStepBindings,
      // Forward every other command that the audience window can run, except the one that opens this window.
      ...status.commands
        .filter((id) => !runsInSpeakerWindow(id) && id !== 'presentation.speakerWindow')
        .map(forwardCommand),
      {
        id: 'page.cancel',
        enabled: (run) => !hasActiveRingToolOrSelection(run),
        run(run) {
          cancelWaitingActions(run, { isRequested: true })
          send(hasDialog ? { kind: 'closeDialog' } : { kind: 'command', id: 'page.cancel' })
        },
      },
      { id: 'dialog.outline', enabled: hasSteps, run: () => openDialog('outline') },
    ],
  })
  return (
    <footer className="speaker-controls">
      <CommandButton command="presentation.back">
        <ChevronLeft aria-hidden="true" /> {tInContext('previous step', 'Back')}
      </CommandButton>
      <CommandButton command="presentation.next" variant="primary" className="speaker-next">
        {nextLabel} <ChevronRight aria-hidden="true" />
      </CommandButton>
      <CommandButton command="presentation.blank" aria-pressed={isBlank}>
        <MonitorOff aria-hidden="true" /> {t('Blank the screen')}
      </CommandButton>
      {stepCount > 0 && (
        <CommandButton command="dialog.outline">
          <ListTree aria-hidden="true" /> {t('Outline')}
        </CommandButton>
      )}
      <CommandButton command="dialog.palette">
        <Search aria-hidden="true" /> {t('Search')}
      </CommandButton>
      {hasDialog && (
        <Button onClick={() => send({ kind: 'closeDialog' })}>
          {t('Close the dialog on the projector')}
        </Button>
      )}
      {typed === '' ? (
        stepNumber > 0 && <p>{t('Slide {number} of {total}', { number: stepNumber, total: stepCount })}</p>
      ) : (
        <p role="status">{tRich('Go to slide <b>{number}</b> <kbd>Enter</kbd>', { number: typed })}</p>
      )}
    </footer>
  )
}
