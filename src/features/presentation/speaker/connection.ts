import { dequal } from 'dequal'
import { useEffect, useState } from 'react'
import { isTextStep, type LessonStep } from '#content/lessons/lesson.ts'
import type { Run } from '#engine/client/run/run.ts'
import { replayEditOperation } from '#services/actions/edit.ts'
import { getOmittedDetails } from '#services/lesson-player/current-step.ts'
import {
  getCurrentStep,
  getLessonStore,
  getStepPosition,
  isLessonSuspended,
  type LessonState,
  startDetour,
} from '#services/lesson-player/lesson-state.ts'
import { getStepLabel, presentedLessonStore } from '#services/lesson-player/outline.ts'
import { createRandomId } from '#services/persistence/random.ts'
import { speakerWindowUrlFragment } from '#services/routing/routes.ts'
import { createSafeStorage } from '#services/storage/safe-storage.ts'
import { openPopup } from '#services/ui-state/popup.ts'
import { activeComparison, closeDialog, isScreenBlank, uiStore } from '#services/ui-state/ui-store.ts'
import { executeUiCommand, listUiCommandStates } from '#ui/extensions/command-table.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import {
  getMainLesson,
  getPresentationNextLabel,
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
  useOfferPresentedLesson()
  useClicker()
  return hasSpeaker
}

/** Renders nothing. While mounted, lets the speaker-notes window control the current run. */
export function SpeakerWindowConnection(): null {
  useSpeakerWindowConnection()
  return null
}

/**
 * Session storage for the presentation ID, which must survive reloads for the speaker window to reconnect.
 */
const tabStorage = createSafeStorage(() => sessionStorage)
const PRESENTATION_ID_KEY = 'whitewater.hall'

function getPresentationId(): string {
  const id = tabStorage.get(PRESENTATION_ID_KEY) ?? createRandomId()
  tabStorage.set(PRESENTATION_ID_KEY, id)
  return id
}

/** Opens the speaker window as a pop-up. Returns false if the browser blocks it. */
export const openSpeakerWindow = (): boolean =>
  openPopup(speakerWindowUrlFragment(getPresentationId()), 'whitewater-speaker')

/** How often to check for a changed presentation status to send to the speaker window. */
const POLL_INTERVAL_MS = 100
const HEARTBEAT_INTERVAL_MS = 1000

/** Publishes the run's status to the speaker window and executes its commands. Returns a cleanup function. */
function connectSpeakerWindow(run: Run, onConnect: () => void): () => void {
  let isConnected = false
  let lastSent: { status: unknown; at: number; scenario: PresentationStatus['scenario'] } | null = null
  const publish = () => {
    const { frame, scenario } = run.state.getState()
    if (!isConnected || frame === null) return
    const status = getStatus(run, run.player.currentPosition(frame))
    const now = performance.now()
    if (
      scenario === lastSent?.scenario &&
      now - lastSent.at < HEARTBEAT_INTERVAL_MS &&
      dequal(status, lastSent.status)
    )
      return
    channel.send({ ...status, scenario: scenario === lastSent?.scenario ? null : scenario })
    lastSent = { status, at: now, scenario }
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
      return void executeUiCommand(run, command.id)
    case 'closeDialog':
      return closeDialog()
    case 'goToStep':
      return goToPresentationStep(run, command.stepNumber)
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

function getMirroredStep(state: LessonState): PresentationStatus['current'] {
  const { chosenAnswers, isAnswerRevealed, isAnimating, attempt } = state
  const current = getCurrentStep(state)
  if (current === undefined) return null
  // The scene is sent on its own, and only when it changes.
  const { scene: _, origin: __, ...step } = current
  const omits = getOmittedDetails(state)
  return { step: { ...step, omits }, chosenAnswers, isAnswerRevealed, isAnimating, attempt }
}

function getStatus(run: Run, position: PresentationStatus['position']): Omit<PresentationStatus, 'scenario'> {
  const state = getLessonStore(run).getState()
  const { lesson, index, isAnswerRevealed, detourFrom } = state
  const step = getCurrentStep(state)
  const { question = null, notes = '', text = '' } = step ?? {}
  const next = lesson.steps[index + 1] ?? (detourFrom === null ? undefined : getCurrentStep(detourFrom))
  const main = getMainLesson(state)
  const isSuspended = isLessonSuspended(run, state) || activeComparison() !== null
  const status = {
    position,
    title: step?.section || lesson.title,
    experiment: step?.experiment ?? null,
    slide: step !== undefined && isTextStep(step) && !isSuspended ? { title: step.title, text } : null,
    outline: presentedLessonStore.getState()?.sections ?? [],
    stepNumber: main.index + 1,
    stepCount: main.lesson.steps.length,
    text,
    question,
    stepPosition: step === undefined ? null : getStepPosition(step),
    isAnswerRevealed,
    current: isSuspended ? null : getMirroredStep(state),
    nextLabel: getPresentationNextLabel(run),
    notes,
    next: next === undefined ? '' : previewStep(next, step),
    isSuspended,
    isBlank: isScreenBlank(),
    hasDialog: uiStore.getState().dialog !== null,
    commands: listUiCommandStates(run),
  }
  if (!state.isAtTitle) return status
  return {
    ...status,
    title: lesson.title,
    experiment: null,
    slide: { title: lesson.title, text: '' },
    stepNumber: 0,
    text: lesson.description,
    question: null,
    current: null,
    next: step === undefined ? '' : previewStep(step, undefined),
  }
}

/** Returns the title of the section that a step starts, or else the step's text. */
function previewStep(step: LessonStep, previous: LessonStep | undefined): string {
  if (step.section !== '' && step.section !== previous?.section) return `**${step.section}**`
  return step.scene === null || step.text === '' ? `**${getStepLabel(step)}**` : step.text
}
