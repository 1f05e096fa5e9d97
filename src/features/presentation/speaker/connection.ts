// The audience window's end of the connection to the speaker window. The audience window owns the run. It publishes its
// status for the speaker window to mirror, and executes the commands that come back.

import { dequal } from 'dequal'
import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { withTelling } from '#core/scenario/bookmark.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import { replayEditOperation } from '#services/actions/edit.ts'
import { followPlan } from '#services/actions/follow-plan.ts'
import { freezeTime } from '#services/actions/freeze-time.ts'
import { getPlaybackStatus, resumePlayback, seekToViewingTime } from '#services/actions/playback.ts'
import { replayEpisode } from '#services/actions/replay.ts'
import { askWhyAbout, closeWhy, getWhyStore, openWhy, releaseWhySubject } from '#services/actions/why.ts'
import { showsCluster } from '#services/lesson-player/current-step.ts'
import { startDetour } from '#services/lesson-player/detour.ts'
import {
  getCurrentStep,
  getLessonStore,
  isLessonSuspended,
  type LessonState,
} from '#services/lesson-player/lesson-state.ts'
import { createRandomId } from '#services/persistence/random.ts'
import { speakerWindowUrlFragment } from '#services/routing/routes.ts'
import { declareStored } from '#services/storage/stored-value.ts'
import { openPopup } from '#services/ui-state/popup.ts'
import {
  activeComparison,
  closeDialog,
  isScreenBlank,
  showToast,
  toggleBlankScreen,
  uiStore,
} from '#services/ui-state/ui-store.ts'
import { executeUiCommand, listUiCommandStates } from '#ui/components/extensions/command-table.ts'
import { getDebuggerStore, whyCannotShowDebugger } from '#ui/components/hooks/debugger-state.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { drawTrail } from '#ui/lesson/present-mode/pointer-trail.ts'
import { getSlidePage } from '#ui/lesson/slide/slide-pages.ts'
import {
  findPresentedSlide,
  getPresentationNextLabel,
  getUpcomingSlide,
  goToPresentationStep,
  returnToPresentation,
  showDetour,
  useOfferPresentedLesson,
} from '../control/navigation.ts'
import { useClicker } from '../control/use-clicker.ts'
import {
  type OpenWhy,
  openSpeakerWindowChannel,
  type PresentationStatus,
  type PresenterCommand,
} from './channel.ts'
import { fromPictureFractions } from './picture-fractions.ts'

/**
 * Lets the speaker window, the outline and a clicker control the current run. Returns whether a speaker window is
 * open.
 */
export function useSpeakerWindowConnection(): boolean {
  const run = useRun()
  const [hasSpeaker, setHasSpeaker] = useState(false)
  useEffect(() => connectSpeakerWindow(run, setHasSpeaker), [run])
  // List the lesson's slides in the outline and the command palette, and jump to the one that is chosen there.
  useOfferPresentedLesson({
    goToStep: (stepNumber) => goToPresentationStep(run, stepNumber),
    showDetour: (...detour) => showDetour(run, ...detour),
  })
  useClicker()
  return hasSpeaker
}

/** Renders nothing. While mounted, lets the speaker window control the current run. */
export function SpeakerWindowConnection(): null {
  useSpeakerWindowConnection()
  return null
}

/** The ID that pairs the two windows. It is stored so that they reconnect after a reload. */
const presentationId = declareStored({ key: 'whitewater.hall', isPerTab: true })

function getPresentationId(): string {
  const id = presentationId.get() ?? createRandomId()
  presentationId.set(id)
  return id
}

/** Opens the speaker window as a pop-up. Shows an error if the browser blocks it. */
export function openSpeakerWindow(): void {
  if (!openPopup(speakerWindowUrlFragment(getPresentationId()), 'whitewater-speaker'))
    showToast(t('The browser blocked the window. Allow pop-ups for this page.'), 'bad')
}

/** The window at the other end of the channel. */
const PEER = 'speaker'

/**
 * How often to check for a changed presentation status to send to the speaker window. That window updates its text every
 * 100 ms. At the same period, every status could just miss an update, and the window would never count as settled.
 */
const POLL_INTERVAL_MS = 90
/** How often an unchanged status is sent again, so that the speaker window knows that this one is still open. */
const HEARTBEAT_INTERVAL_MS = 1000
/** After this many polls without a message, which take about three heartbeats, the speaker window counts as closed. */
const MAX_SILENT_POLLS = 33

/** Publishes the run's status to the speaker window and executes its commands. Returns a cleanup function. */
function connectSpeakerWindow(run: Run, onChange: (hasSpeaker: boolean) => void): () => void {
  let isConnected = false
  let silentPolls = 0
  let lastSent: { status: Status; sentAtMs: number; scenario: Scenario; lessonState: LessonState } | null =
    null
  const publish = () => {
    const { frame, scenario } = run.state.getState()
    const position = run.player.getBookmark()
    if (!isConnected || position === null || frame === null) return
    // A frame from before an edit would rewind the speaker window, which drops the actions that wait there.
    if (!run.isCurrentFrame(frame)) return channel.send('busy')
    const lessonState = getLessonStore(run).getState()
    // The speaker window has a selection of its own.
    const status = getStatus(run, withTelling(position, findSelectedServer(run.state.getState())))
    // The scenario and the lesson are large, so `null` is sent in their place while they are unchanged.
    const changes = {
      scenario: scenario === lastSent?.scenario ? null : scenario,
      lessonState: lessonState === lastSent?.lessonState ? null : lessonState,
    }
    const now = performance.now()
    const hasLargeChange = changes.scenario !== null || changes.lessonState !== null
    const wasSentRecently = lastSent !== null && now - lastSent.sentAtMs < HEARTBEAT_INTERVAL_MS
    if (!hasLargeChange && wasSentRecently && dequal(status, lastSent?.status)) return
    channel.send({ ...status, ...changes })
    lastSent = { status, sentAtMs: now, scenario, lessonState }
  }
  let unfreeze: (() => void) | null = null
  const setFrozen = (isFrozen: boolean) => {
    unfreeze?.()
    // The speaker window's copy never plays, so only this window can tell that Play has ended a tool's wait.
    unfreeze = isFrozen ? freezeTime(run, ({ playing }, before) => playing && !before.playing) : null
  }
  const channel = openSpeakerWindowChannel(PEER, getPresentationId(), (command) => {
    isConnected = true
    silentPolls = 0
    onChange(true)
    if (command.kind === 'received') return
    // A speaker window that has just connected needs everything.
    if (command.kind === 'hello') lastSent = null
    else if (command.kind === 'freeze') setFrozen(command.isFrozen)
    else executeCommand(run, command)
    publish()
  })
  // Reconnect to a speaker window that was opened before this page reloaded.
  channel.send('ping')
  const timer = setInterval(() => {
    publish()
    silentPolls++
    if (silentPolls !== MAX_SILENT_POLLS) return
    onChange(false)
    // The window may have closed in the middle of a choice.
    setFrozen(false)
  }, POLL_INTERVAL_MS)
  return () => {
    clearInterval(timer)
    channel.close()
    // The speaker's release can no longer arrive.
    setFrozen(false)
  }
}

function executeCommand(
  run: Run,
  command: Exclude<PresenterCommand, { kind: 'hello' | 'received' | 'freeze' }>,
): void {
  const store = getLessonStore(run)
  switch (command.kind) {
    case 'command':
      // As in the audience window, the first press of the clicker only brings a blank screen back.
      if (isScreenBlank() && ['presentation.next', 'presentation.back'].includes(command.id))
        return toggleBlankScreen()
      return void executeUiCommand(run, command.id)
    case 'play':
      return resumePlayback(run)
    case 'plan':
      return followPlan(run, command.plan, { isQuiet: true })
    case 'closeDialog':
      return closeDialog()
    case 'why':
      return showWhy(run, command.why)
    case 'point':
      return isScreenBlank() ? undefined : drawTrail(fromPictureFractions(command.piece))
    case 'goToStep':
      return goToPresentationStep(run, command.stepNumber)
    case 'seek':
      return void seekToViewingTime(run, command.viewingMs)
    case 'replay':
      return void replayEpisode(run, command)
    case 'answer': {
      const { chosenAnswers, isAnswerRevealed } = command
      const state = store.getState()
      // A revealed answer is final, except in a question that asks for majorities, where servers can be picked again.
      if (!state.isAnswerRevealed || getCurrentStep(state)?.question?.kind === 'majorities')
        store.setState({ chosenAnswers, isAnswerRevealed })
      return
    }
    case 'detour':
      return startDetour(run, command.lesson)
    case 'showDetour':
      return showDetour(run, command.lesson, command.stepNumber, command.style)
    case 'endDetour':
      return returnToPresentation(run)
    case 'edit': {
      const { edit } = command
      return replayEditOperation(run, edit)
    }
  }
}

function showWhy(run: Run, why: OpenWhy): void {
  if (why === null) return closeWhy(run)
  if (!showsCluster(getLessonStore(run).getState()) || whyCannotShowDebugger(run) !== null) return
  if (why.subject !== null) return askWhyAbout(run, why.subject)
  releaseWhySubject(run)
  openWhy(run)
}

/** The part of the status that is small enough to send every time. */
type Status = Omit<PresentationStatus, 'scenario' | 'lessonState'>

function getStatus(run: Run, position: Status['position']): Status {
  const state = getLessonStore(run).getState()
  const { isOpen, subject } = getWhyStore(run).getState()
  return {
    position,
    playback: getPlaybackStatus(run),
    debuggerTab: getDebuggerStore(run).getState().tab,
    why: isOpen ? { subject } : null,
    nextLabel: getPresentationNextLabel(run),
    page: getSlidePage(findPresentedSlide()),
    upcoming: getUpcomingSlide(run),
    isSuspended: isLessonSuspended(run, state) || activeComparison() !== null,
    isBlank: isScreenBlank(),
    hasDialog: uiStore.getState().dialog !== null,
    commands: listUiCommandStates(run).flatMap(({ id, isEnabled }) => (isEnabled ? [id] : [])),
  }
}
