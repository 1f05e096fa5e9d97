import { dequal } from 'dequal'
import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { replayEditOperation } from '#services/actions/edit.ts'
import { getPlaybackStatus, seekToViewingTime } from '#services/actions/playback.ts'
import { replayEpisode } from '#services/actions/replay.ts'
import {
  getCurrentStep,
  getLessonStore,
  isLessonSuspended,
  type LessonState,
  startDetour,
} from '#services/lesson-player/lesson-state.ts'
import { createRandomId } from '#services/persistence/random.ts'
import { safeSessionStorage } from '#services/persistence/tab-state.ts'
import { speakerWindowUrlFragment } from '#services/routing/routes.ts'
import { openPopup } from '#services/ui-state/popup.ts'
import {
  activeComparison,
  closeDialog,
  isScreenBlank,
  showToast,
  toggleBlankScreen,
  uiStore,
} from '#services/ui-state/ui-store.ts'
import { executeUiCommand, listUiCommandStates } from '#ui/extensions/command-table.ts'
import { getDebuggerStore } from '#ui/hooks/debugger-state.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import {
  getPresentationNextLabel,
  getUpcomingSlide,
  goToPresentationStep,
  useOfferPresentedLesson,
} from '../control/navigation.ts'
import { useClicker } from '../control/use-clicker.ts'
import { openSpeakerWindowChannel, type PresentationStatus, type PresenterCommand } from './channel.ts'

/**
 * Lets the speaker-notes window, the outline and a clicker control the current run. Returns whether that window
 * has connected.
 */
export function useSpeakerWindowConnection(): boolean {
  const run = useRun()
  const [hasSpeaker, setHasSpeaker] = useState(false)
  useEffect(() => connectSpeakerWindow(run, () => setHasSpeaker(true)), [run])
  useOfferPresentedLesson((stepNumber) => goToPresentationStep(run, stepNumber))
  useClicker()
  return hasSpeaker
}

/** Renders nothing. While mounted, lets the speaker-notes window control the current run. */
export function SpeakerWindowConnection(): null {
  useSpeakerWindowConnection()
  return null
}

/** The presentation's ID must survive a reload for the speaker window to reconnect. */
const PRESENTATION_ID_KEY = 'whitewater.hall'

function getPresentationId(): string {
  const id = safeSessionStorage.get(PRESENTATION_ID_KEY) ?? createRandomId()
  safeSessionStorage.set(PRESENTATION_ID_KEY, id)
  return id
}

/** Opens the speaker window as a pop-up. Tells the user if the browser blocks it. */
export function openSpeakerWindow(): void {
  if (!openPopup(speakerWindowUrlFragment(getPresentationId()), 'whitewater-speaker'))
    showToast(t('The browser blocked the window. Allow pop-ups for this page.'), 'bad')
}

/** How often to check for a changed presentation status to send to the speaker window. */
const POLL_INTERVAL_MS = 100
const HEARTBEAT_INTERVAL_MS = 1000

/** Publishes the run's status to the speaker window and executes its commands. Returns a cleanup function. */
function connectSpeakerWindow(run: Run, onConnect: () => void): () => void {
  let isConnected = false
  let lastSent: { status: Status; at: number; scenario: Scenario; lessonState: LessonState } | null = null
  const publish = () => {
    const { frame, scenario } = run.state.getState()
    if (!isConnected || frame === null) return
    const lessonState = getLessonStore(run).getState()
    const status = getStatus(run, run.player.currentPosition(frame))
    const changes = {
      scenario: scenario === lastSent?.scenario ? null : scenario,
      lessonState: lessonState === lastSent?.lessonState ? null : lessonState,
    }
    const now = performance.now()
    if (
      lastSent !== null &&
      changes.scenario === null &&
      changes.lessonState === null &&
      now - lastSent.at < HEARTBEAT_INTERVAL_MS &&
      dequal(status, lastSent.status)
    )
      return
    channel.send({ ...status, ...changes })
    lastSent = { status, at: now, scenario, lessonState }
  }
  const channel = openSpeakerWindowChannel('speaker', getPresentationId(), (command) => {
    isConnected = true
    if (command.kind === 'hello') {
      lastSent = null
      onConnect()
    } else executeCommand(run, command)
    publish()
  })
  // Reconnect to a speaker window that was opened before this page reloaded.
  channel.send('ping')
  const timer = setInterval(publish, POLL_INTERVAL_MS)
  return () => {
    clearInterval(timer)
    channel.close()
  }
}

function executeCommand(run: Run, command: Exclude<PresenterCommand, { kind: 'hello' }>): void {
  const store = getLessonStore(run)
  switch (command.kind) {
    case 'command':
      // As in the audience window, the first press of the clicker only brings a blank screen back.
      if (isScreenBlank() && ['presentation.next', 'presentation.back'].includes(command.id))
        return toggleBlankScreen()
      return void executeUiCommand(run, command.id)
    case 'closeDialog':
      return closeDialog()
    case 'goToStep':
      return goToPresentationStep(run, command.stepNumber)
    case 'seek':
      return void seekToViewingTime(run, command.viewingMs)
    case 'replay':
      return void replayEpisode(run, command)
    case 'answer': {
      const { chosenAnswers, isAnswerRevealed } = command
      const state = store.getState()
      // Only majorities can be picked again.
      if (!state.isAnswerRevealed || getCurrentStep(state)?.question?.kind === 'majorities')
        store.setState({ chosenAnswers, isAnswerRevealed })
      return
    }
    case 'detour':
      return startDetour(run, command.scenario)
    case 'edit':
      return replayEditOperation(run, command.step)
  }
}

/** The part of the status that is small enough to send every time. */
type Status = Omit<PresentationStatus, 'scenario' | 'lessonState'>

function getStatus(run: Run, position: Status['position']): Status {
  const state = getLessonStore(run).getState()

  const { stepping, stage, frame } = run.state.getState()
  // Auto speed also stops inside events, and a crash from the speaker window must apply to what the audience sees.
  const kind = stepping ?? (stage === undefined ? null : 'keyEvents')
  const eventCount = position.skip === null ? undefined : frame?.eventCount
  return {
    position,
    playback: getPlaybackStatus(run),
    step: kind && { kind, at: position.at, eventCount, stage },
    debuggerTab: getDebuggerStore(run).getState().tab,
    nextLabel: getPresentationNextLabel(run),
    upcoming: getUpcomingSlide(run),
    isSuspended: isLessonSuspended(run, state) || activeComparison() !== null,
    isBlank: isScreenBlank(),
    hasDialog: uiStore.getState().dialog !== null,
    commands: listUiCommandStates(run).flatMap(({ id, isEnabled }) => (isEnabled ? [id] : [])),
  }
}
