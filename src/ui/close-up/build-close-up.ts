import type { LessonStep } from '#content/lessons/lesson.ts'
import { isServer } from '#core/base/ids.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import type { CloseUpId, FigureId, ScenarioStep } from '#core/scenario/step.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { replayToStep, type StepReplay } from './replay.ts'
import { buildHistoryScene } from './scene/history-scene.ts'
import { buildMessageScene } from './scene/message-scene.ts'
import type { CloseUpOptions, CloseUpScene } from './scene/scene.ts'
import { buildStorageScene, buildVariablesScene } from './scene/servers-scene.ts'
import { buildSnapshotScene } from './scene/snapshot-scene.ts'
import { buildStagesScene, type Stage } from './scene/stages-scene.ts'

/** The close-ups that are not figures. They belong to the moment of their step. */
export type StepCloseUpId = Exclude<CloseUpId, FigureId>

/** Builds a step's close-up at a moment of playback. Without a message between servers, `message` shows the variables. */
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
      const record = moment.messages.find(({ serial }) => serial === flight.serial)
      const isLost = record !== undefined && record.lost !== null && record.endsAt <= moment.now
      const status = flight.cause >= moment.frame.eventCount ? 'unsent' : isLost ? 'lost' : 'sent'
      return buildMessageScene(options, flight.message as PeerMessage, status)
    }
  }
}

/** What a close-up needs to know about its step. */
interface CloseUpSubject {
  readonly step: ScenarioStep
  readonly replay: StepReplay | null
  readonly earlierStages: readonly Stage[]
}

const findStageName = ({ targets }: ScenarioStep) => targets.find((target) => target.kind === 'stage')?.name

/** Replays the step at `index` and the stages before it. Returns `null` if there is no such step. */
export function loadCloseUpSubject(steps: readonly LessonStep[], index: number): CloseUpSubject | null {
  const current = steps[index]
  if (current === undefined) return null
  const replay = (step: LessonStep) => step.scene && replayToStep(step.scene, step)
  const ownName = findStageName(current) ?? ''
  // A stage stays as it was at the last step that showed it.
  const lastSteps = new Map<string, LessonStep>()
  for (const step of steps.slice(0, index)) {
    const name = findStageName(step)
    if (name !== undefined && name < ownName) lastSteps.set(name, step)
  }
  const earlierStages = [...lastSteps].map(([name, step]) => ({ name, servers: replay(step)?.servers ?? [] }))
  return { step: current, replay: replay(current), earlierStages }
}
