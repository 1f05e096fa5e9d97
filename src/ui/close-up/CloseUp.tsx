import { useEffect, useMemo, useRef } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { isServer } from '#core/base/ids.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import { type CloseUpId, type FigureId, isFigureId, type Step } from '#core/scenario/step.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { hasUnrevealedAnswer } from '#services/lesson-player/questions.ts'
import { ShapeList } from '../cluster/logs/ShapeDrawing.tsx'
import { usePlaybackMoment } from '../cluster/scene/use-moment.ts'
import { createSkipTest } from '../cluster/selectors/skipped-commands.ts'
import { useElementSize } from '../hooks/browser.ts'
import { useRun } from '../hooks/run-context.ts'
import { useCurrentStep, useLessonState } from '../hooks/use-lesson-state.ts'
import { Figure } from './Figure.tsx'
import { CLOSE_UP_LOG_LENGTH, replayToStep, type StepReplay } from './replay.ts'
import { buildHistoryScene } from './scene/history-scene.ts'
import { buildMessageScene } from './scene/message-scene.ts'
import type { CloseUpOptions, CloseUpScene } from './scene/scene.ts'
import { buildStorageScene, buildVariablesScene } from './scene/servers-scene.ts'
import { buildSnapshotScene } from './scene/snapshot-scene.ts'
import { buildStagesScene, type Stage } from './scene/stages-scene.ts'
import '../cluster/logs/logs-drawing.css'
import './close-up.css'

/** The props of `CloseUp`. */
export interface CloseUpProps {
  readonly id: CloseUpId
  /** The smallest font size in CSS pixels, for present mode. */
  readonly minFontSize?: number | undefined
}

/** Draws what the current step names, following playback. It fills its container, which must give it a size. */
export function CloseUp({ id, minFontSize }: CloseUpProps) {
  const { player } = useRun()
  useEffect(() => player.setLogWindow({ first: 'head', columns: CLOSE_UP_LOG_LENGTH }), [player])
  const shows = useCurrentStep()?.shows ?? []
  if (isFigureId(id)) return <Figure ids={shows.filter(isFigureId)} minFontSize={minFontSize} />
  return <StepCloseUp id={id} minFontSize={minFontSize} />
}

/** The close-ups that are not figures. They belong to the moment of their step. */
type StepCloseUpId = Exclude<CloseUpId, FigureId>

function StepCloseUp({ id, minFontSize = 10 }: CloseUpProps & { readonly id: StepCloseUpId }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box, { width: 640, height: 360 })
  const moment = usePlaybackMoment()
  const steps = useLessonState(({ lesson }) => lesson.steps)
  const index = useLessonState((state) => state.index)
  const subject = useMemo(() => loadSubject(steps, index), [steps, index])
  const hasOpenQuestion = useLessonState(hasUnrevealedAnswer)
  const scene =
    moment &&
    subject &&
    size.width > 0 &&
    buildScene(id, moment, subject, {
      ...size,
      minFontSize,
      hasOpenQuestion,
      targets: subject.step.targets,
      servers: moment.frame.servers,
      isSkipped: createSkipTest(moment),
      serversAtStep: subject.replay?.servers ?? [],
    })
  return (
    <div className="close-up" data-close-up={id} ref={box}>
      {scene && (
        <svg className="logs-drawing" {...size} role="img" aria-label={scene.description.join('. ')}>
          <ShapeList shapes={scene.shapes} minFontSize={minFontSize} />
        </svg>
      )}
    </div>
  )
}

/** What a close-up needs to know about its step. */
interface Subject {
  readonly step: Step
  readonly replay: StepReplay | null
  readonly earlierStages: readonly Stage[]
}

const findStageName = ({ targets }: Step) => targets.find((target) => target.kind === 'stage')?.name

function loadSubject(steps: readonly LessonStep[], index: number): Subject | null {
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

function buildScene(
  id: StepCloseUpId,
  moment: PlaybackMoment,
  subject: Subject,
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
      const isLost = record?.lost === true && record.endsAt <= moment.now
      const status = flight.cause >= moment.frame.eventCount ? 'unsent' : isLost ? 'lost' : 'sent'
      return buildMessageScene(options, flight.message as PeerMessage, status)
    }
  }
}
