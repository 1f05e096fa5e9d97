import { dequal } from 'dequal'
import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { translateStepText } from '#core/scenario/stored-text.ts'
import type { Run } from '#engine/client/run/run.ts'
import { replayEditOperation } from '#services/actions/edit.ts'
import { getShownTitleSlide } from '#services/lectures/title-slide.ts'
import { createRandomId } from '#services/persistence/random.ts'
import { speakerWindowUrlFragment } from '#services/routing/routes.ts'
import { createSafeStorage } from '#services/storage/safe-storage.ts'
import { presentedTourStore } from '#services/tour/outline.ts'
import { getOmittedDetails } from '#services/tour/step-details.ts'
import {
  getCurrentTourPart,
  getTourStepPosition,
  getTourStore,
  isAtTourStep,
  isLiveGoalStep,
  isTourSuspended,
  startTourDetour,
  type Tour,
} from '#services/tour/tour.ts'
import { openPopup } from '#services/ui-state/popup.ts'
import { activeComparison, closeDialog, isScreenBlank, uiStore } from '#services/ui-state/ui-store.ts'
import { executeUiCommand, listUiCommandStates } from '#ui/extensions/command-table.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { mayNeedReset } from '#ui/tour/goal/attempt-moves.ts'
import { getNextLabel } from '#ui/tour/TourNavigation.tsx'
import { getMainTour, goToPresentationStep, useOfferPresentedTour } from '../control/navigation.ts'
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
  useOfferPresentedTour()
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
  const tour = getTourStore(run)
  switch (command.kind) {
    case 'command':
      return void executeUiCommand(run, command.id)
    case 'closeDialog':
      return closeDialog()
    case 'goToStep':
      return goToPresentationStep(run, command.stepNumber)
    case 'goalClock':
      // The goal bar has loaded this module already.
      return void import('#services/goals/goal-player.ts').then(({ getGoalPlayer }) =>
        getGoalPlayer(run)[command.command](),
      )
    case 'answer': {
      const { chosenAnswers, isAnswerRevealed } = command
      const { entries, index } = tour.getState()
      // Only majorities can be picked again.
      if (!tour.getState().isAnswerRevealed || entries[index]?.step.question?.kind === 'majorities')
        tour.setState({ chosenAnswers, isAnswerRevealed })
      return
    }
    case 'detour':
      return startTourDetour(run, command.scenario)
    case 'edit':
      return replayEditOperation(run, command.step)
  }
}

function getMirroredStep(tour: Tour): PresentationStatus['current'] {
  const { entries, index, chosenAnswers, isAnswerRevealed, isAnimating, attempt } = tour
  const step = entries[index]?.step
  if (step === undefined) return null
  // A task is done with Next, which a tour of one step cannot do.
  const question = step.question?.kind === 'do' ? null : step.question
  const omits = getOmittedDetails(tour)
  return { step: { ...step, question }, omits, chosenAnswers, isAnswerRevealed, isAnimating, attempt }
}

function getStatus(run: Run, position: PresentationStatus['position']): Omit<PresentationStatus, 'scenario'> {
  const tour = getTourStore(run).getState()
  const { entries, index, isAnswerRevealed, detourFrom } = tour
  const step = entries[index]?.step
  const { question = null, notes = '' } = step ?? {}
  const text = translateStepText(step?.text ?? '')
  const part = getCurrentTourPart(tour)
  const next = entries[index + 1] ?? detourFrom?.entries[detourFrom.index]
  const main = getMainTour(tour)
  const { playing, undoable } = run.state.getState()
  const isSuspended = isTourSuspended(run, tour) || activeComparison() !== null
  const status = {
    position,
    title: part.title,
    experiment: part.experiment ?? null,
    outline: presentedTourStore.getState()?.parts ?? [],
    stepNumber: main.index + 1,
    stepCount: main.entries.length,
    text,
    question,
    stepPosition: step === undefined ? null : getTourStepPosition(step),
    isAnswerRevealed,
    current: isSuspended ? null : getMirroredStep(tour),
    goalClock:
      isLiveGoalStep(tour) && !isSuspended
        ? { playing, suggestsReset: mayNeedReset(tour, undoable.length) }
        : null,
    nextLabel: getNextLabel(tour, isAtTourStep(run, tour)),
    notes: [part.notes, notes].filter(Boolean).join('\n\n'),
    next:
      next === undefined
        ? ''
        : next.part === part
          ? translateStepText(next.step.text)
          : `**${next.part.title}**`,
    isSuspended,
    isBlank: isScreenBlank(),
    hasDialog: uiStore.getState().dialog !== null,
    commands: listUiCommandStates(run),
  }
  const slide = getShownTitleSlide()
  if (slide === null) return status
  return {
    ...status,
    title: slide.title,
    stepNumber: 0,
    text: slide.about,
    question: null,
    current: null,
    goalClock: null,
    nextLabel: t('Start'),
    next: `**${part.title}**`,
  }
}
