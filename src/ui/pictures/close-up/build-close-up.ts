import type { LessonStep } from '#content/lessons/lesson.ts'
import { isServer } from '#core/base/ids.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import type { CloseUpId, FigureId, ScenarioStep } from '#core/scenario/step.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { replayToStep, type StepReplay } from './replay.ts'
import { buildHistoryScene } from './scene/history-scene.ts'
import { buildMessageScene, type MessageStatus } from './scene/message-scene.ts'
import type { CloseUpOptions, CloseUpScene } from './scene/scene.ts'
import { buildStorageScene, buildVariablesScene } from './scene/servers-scene.ts'
import { buildSnapshotScene } from './scene/snapshot-scene.ts'
import { buildStagesScene, type FigurePanel } from './scene/stages-scene.ts'

/** The close-ups that need a step to say what they show. A figure needs only the run. */
export type StepCloseUpId = Exclude<CloseUpId, FigureId>

/**
 * Builds a step's close-up at a moment of playback. If the step highlights no message between two servers, `message`
 * falls back to `variables`. The paper's figures are built by `buildFigure` instead.
 */
export function buildCloseUp(
  id: StepCloseUpId,
  moment: PlaybackMoment,
  subject: CloseUpSubject,
  options: CloseUpOptions,
): CloseUpScene {
  switch (id) {
    case 'variables':
      return buildVariablesScene(options)
    case 'storage':
      return buildStorageScene(options, moment.frame.settings)
    case 'snapshot':
      return buildSnapshotScene(options)
    case 'history':
      return buildHistoryScene(options, moment, subject.step.at)
    case 'stages':
      return buildStagesScene(options, findStageName(subject.step) ?? 'a', subject.earlierStages)
    case 'message': {
      const flight = subject.replay?.flight
      if (!flight || !isServer(flight.message.from) || !isServer(flight.message.to))
        return buildVariablesScene(options)
      return buildMessageScene(options, flight.message as PeerMessage, getMessageStatus(flight, moment))
    }
  }
}

/** Returns what has happened to a message by a moment of playback, which may lie before the message is sent. */
function getMessageStatus(flight: InFlightMessage, moment: PlaybackMoment): MessageStatus {
  const sendingEventIndex = flight.sentIn
  const hasSendingEventRun = sendingEventIndex < moment.frame.eventCount
  if (!hasSendingEventRun) return 'unsent'
  const record = moment.messages.find(({ serial }) => serial === flight.serial)
  const isLost = record !== undefined && record.lossReason !== null && record.endsAt <= moment.now
  return isLost ? 'lost' : 'sent'
}

/** What a close-up needs to know about its step. */
interface CloseUpSubject {
  readonly step: ScenarioStep
  /** The run's state at the step, or `null` if the step has no run or replaying it would take too many events. */
  readonly replay: StepReplay | null
  /** In a story like Figure 8, the logs at the stages (a), (b), … that come before the step's own. */
  readonly earlierStages: readonly FigurePanel[]
}

/** Returns the letter of the stage that a step shows, if any. */
const findStageName = ({ targets }: ScenarioStep) => targets.find((target) => target.kind === 'stage')?.name

/** Simulates the run up to the step at `index`, and up to each earlier stage. `null` if there is no such step. */
export function loadCloseUpSubject(steps: readonly LessonStep[], index: number): CloseUpSubject | null {
  const current = steps[index]
  if (current === undefined) return null
  const replay = (step: LessonStep) => {
    const scenario = step.scene
    return scenario && replayToStep(scenario, step)
  }
  const currentStageName = findStageName(current)
  // Stages are in alphabetical order.
  const isEarlierStage = (name: string) => currentStageName !== undefined && name < currentStageName
  // If several steps show the same stage, use the logs of the last one.
  const lastStepByStage = new Map<string, LessonStep>()
  for (const step of steps.slice(0, index)) {
    const name = findStageName(step)
    if (name !== undefined && isEarlierStage(name)) lastStepByStage.set(name, step)
  }
  const earlierStages = [...lastStepByStage].map(([name, step]) => ({
    name,
    servers: replay(step)?.servers ?? [],
  }))
  return { step: current, replay: replay(current), earlierStages }
}
