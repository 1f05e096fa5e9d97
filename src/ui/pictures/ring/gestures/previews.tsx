import { listCutsBetween } from '#analysis/queries/partition.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  centerOf,
  crossPath,
  enclose,
  inflate,
  lerp,
  lerpPoint,
  type Point,
} from '../../common/geometry.ts'
import { MessageOutlines } from '../drawing/Highlights.tsx'
import { formatArrowhead, MessageGlyphs } from '../drawing/MessageGlyphs.tsx'
import type { RingPreview } from '../drawing/ring-preview.ts'
import { ServerTag } from '../drawing/StepMarks.tsx'
import { CROWN_RADII, getCrownBox } from '../layout/glyph-metrics.ts'
import { formatPath } from '../layout/message-paths.ts'
import { getNodePosition } from '../layout/ring-layout.ts'
import { pill } from '../scene/label.ts'
import { LabelSpace } from '../scene/label-space.ts'
import type { SceneMessage } from '../scene/messages.ts'
import type { RingScene } from '../scene/shapes.ts'
import { endOf, type GestureContext } from './drag.ts'
import type { StrokeGesture } from './draw-stroke.ts'
import { Blade, DropSide, OutcomeLabel, SplitOffSides, Stroke, TimerHandle } from './GestureGlyphs.tsx'
import type { Gesture } from './gesture.ts'
import { listSplitOffSides, type ServerGesture } from './network-gestures.ts'
import { placeOutcome } from './outcome-label.ts'
import type { MessageGesture } from './pull-message.ts'
import { findTimerHandle, formatTimeLeft, type TimerGesture } from './turn-timer.ts'
import '../drawing/highlights.css'
import './gestures.css'

/** Shows the held thing under the pointer, and what its release would do. */
export function previewGesture(context: GestureContext, gesture: Gesture): RingPreview {
  switch (gesture.kind) {
    case 'server':
      return previewServer(context, gesture)
    case 'stroke':
      return (gesture.path.length === 1 ? previewBlade : previewStroke)(context, gesture)
    case 'timer':
      return previewTimer(context, gesture)
    case 'message':
      return previewMessage(context, gesture)
  }
}

function previewServer({ scene: original }: GestureContext, gesture: ServerGesture): RingPreview {
  const { server, center, emptySide, target, cuts } = gesture
  const lifted = liftServer(shrinkMessages(original), server, center)
  const { layout } = lifted
  const held = getServerBox(lifted, server)
  const scene = [emptySide, held].reduce(clearBox, lifted)
  const home = getNodePosition(original.layout, server)
  return {
    scene: { ...scene, pendingCuts: cuts },
    underlay: (
      <>
        <circle className="gesture-home" cx={home.x} cy={home.y} r={layout.radius} />
        {emptySide !== null && emptySide !== target && (
          <DropSide layout={layout} box={emptySide} kind="empty" />
        )}
        {target !== null && (
          <DropSide
            layout={layout}
            box={target === emptySide ? enclose([target, held]) : target}
            kind="target"
          />
        )}
      </>
    ),
    overlay: <OutcomeLabel placed={placeOutcome(layout, gesture, held)} />,
  }
}

function previewStroke({ scene, frame }: GestureContext, gesture: StrokeGesture): RingPreview {
  const { path, cuts, lost } = gesture
  const { layout } = scene
  const tip = boxAround(endOf(path), FINGERTIP)
  const arm = LOSS_ARM_EM * layout.fontSize
  // The words keep well clear of the crosses, which matter more here than a server's disc.
  const crosses = lost.map(({ box }) => boxAround(centerOf(box), FINGERTIP))
  return {
    scene: { ...shrinkMessages(omitMessages(scene, lost)), pendingCuts: cuts },
    underlay: <SplitOffSides layout={layout} sides={listSplitOffSides(frame, cuts)} />,
    overlay: (
      <>
        <Stroke path={path} />
        {crosses.map((box, i) => (
          <path key={i} className="gesture-loss" d={crossPath(centerOf(box), arm)} />
        ))}
        <OutcomeLabel placed={placeOutcome(layout, gesture, tip, crosses)} />
      </>
    ),
  }
}

/** Tells a finger that dwells on the background that it can now draw. */
function previewBlade({ scene }: GestureContext, gesture: StrokeGesture): RingPreview {
  const [at] = gesture.path
  const tip = boxAround(at, FINGERTIP)
  const blade = { ...tip, y: tip.y + (tip.y < tip.height ? tip.height : -tip.height) }
  const placed = placeOutcome(scene.layout, { ...gesture, text: t('Draw to cut') }, enclose([tip, blade]))
  const overlay = (
    <>
      <OutcomeLabel placed={placed} />
      <Blade box={blade} tip={at} />
    </>
  )
  return { scene, overlay }
}

const LOSS_ARM_EM = 0.45
const FINGERTIP = { width: 48, height: 48 }

/** Shows the groups of the partition tool as a stroke shows its sides. The first group is the rest of the cluster. */
export const previewPartition = ({ scene }: GestureContext, groups: Sides): RingPreview => ({
  scene: { ...shrinkMessages(scene), pendingCuts: listCutsBetween(groups) },
  underlay: <SplitOffSides layout={scene.layout} sides={groups.slice(1)} />,
})

/** Tags the servers that are to get the entry of a write. */
export const previewRecipients = (
  { scene }: GestureContext,
  recipients: readonly ServerId[],
): RingPreview => ({
  scene,
  overlay: recipients.map((id) => (
    <ServerTag key={id} layout={scene.layout} server={id} text={t('Gets it')} />
  )),
})

/** The time that each server has left replaces its status. */
function previewTimer(context: GestureContext, gesture: TimerGesture): RingPreview {
  const { frame, now } = context
  const { layout, servers, clients, sides } = context.scene
  const space = new LabelSpace(layout, [
    ...[...clients, ...sides.flatMap(({ placed }) => placed ?? [])].map(({ box }) => box),
    ...layout.servers.filter((_, i) => servers[i]?.crown).map((center) => getCrownBox(center, layout.radius)),
  ])
  const scene: RingScene = {
    ...shrinkMessages(context.scene),
    decisions: [],
    clients: clients.map((client) => ({ ...client, status: null })),
    servers: servers.map((server) => {
      const { id } = server.disc
      const isHeld = id === gesture.server
      if (!isHeld && !gesture.others.some((other) => other.server === id)) return { ...server, status: null }
      const remaining = (frame.servers[id - 1]?.electionDue ?? now) - now
      const time = formatTimeLeft(remaining)
      const label = { rows: [[pill(isHeld ? t('was {time}', { time }) : time)]] }
      return {
        ...server,
        status: space.place([id], [label], 'status'),
        statusOpacity: 1,
        timers: isHeld ? [{ kind: 'election', remaining: gesture.turn }] : server.timers,
      }
    }),
  }
  const placed = placeOutcome(layout, gesture, getServerBox(scene, gesture.server), space.listTaken())
  const overlay = (
    <>
      {showTimerHandles({ ...context, scene }, [gesture.server]).overlay}
      <OutcomeLabel placed={placed} />
    </>
  )
  return { scene, overlay }
}

/** Puts a handle on those of the servers' election timers that can be turned. */
export const showTimerHandles = (
  context: GestureContext,
  servers: readonly (ServerId | null)[],
): RingPreview => ({
  scene: context.scene,
  overlay: [...new Set(servers)].map((id) => {
    const at = id && findTimerHandle(context, id)
    return at && <TimerHandle key={id} layout={context.scene.layout} at={at} />
  }),
})

const DROPPED_OPACITY = 0.4
const CROSS_ARM_EM = 0.7

function previewMessage({ scene }: GestureContext, gesture: MessageGesture): RingPreview {
  const { message, center, lane, interventions } = gesture
  const { layout } = scene
  const isDropped = interventions[0]?.kind === 'Drop'
  const box = boxAround(center, message.box)
  const held = [
    { ...message, box, isRoutine: false, prominence: 1, opacity: isDropped ? DROPPED_OPACITY : 1 },
  ]
  return {
    scene: omitMessages(scene, [message]),
    underlay: (
      <>
        <path className="gesture-lane" d={formatPath(lane.path)} strokeWidth={lane.width} />
        <path
          className="gesture-link"
          d={formatPath(lane.path) + formatArrowhead(lane.path, CROSS_ARM_EM * layout.fontSize)}
        />
      </>
    ),
    overlay: (
      <>
        <MessageGlyphs messages={held} layout={layout} />
        {isDropped ? (
          <path className="gesture-loss" d={crossPath(center, CROSS_ARM_EM * layout.fontSize)} />
        ) : (
          <MessageOutlines messages={held} names={[message.flight.id]} className="message-selected" />
        )}
        <OutcomeLabel placed={placeOutcome(layout, gesture, enclose([box, boxAround(center, FINGERTIP)]))} />
      </>
    ),
  }
}

/** Shows a released thing on the way to its place, at a `progress` from 0 to 1. A stroke fades out. */
export function settle(context: GestureContext, gesture: Gesture, progress: number): RingPreview {
  // Playback shows the old network at first, in which the links would seem to work again.
  const changesNetwork = 'cuts' in gesture && gesture.interventions.length > 0
  const scene = changesNetwork ? { ...context.scene, pendingCuts: gesture.cuts } : context.scene
  switch (gesture.kind) {
    case 'server': {
      const place = getNodePosition(scene.destination ?? scene.layout, gesture.server)
      return { scene: liftServer(scene, gesture.server, lerpPoint(gesture.center, place, progress)) }
    }
    case 'stroke':
      return {
        scene,
        overlay: <Stroke path={gesture.path} opacity={1 - progress} />,
      }
    case 'timer':
      return { scene: glideArcs(scene, gesture, progress) }
    case 'message': {
      const messages = scene.messages.map((message) => {
        if (message.flight.serial !== gesture.message.flight.serial) return message
        return {
          ...message,
          box: boxAround(lerpPoint(gesture.center, centerOf(message.box), progress), message.box),
        }
      })
      return { scene: { ...scene, messages } }
    }
  }
}

/** Moves each election arc from where a gesture left it, because setting the first timer changes their scale. */
function glideArcs(scene: RingScene, gesture: TimerGesture, progress: number): RingScene {
  const servers = scene.servers.map((server) => {
    const from = [gesture, ...gesture.others].find((arc) => arc.server === server.disc.id)
    const timers = server.timers.map((timer) =>
      from && timer.kind === 'election'
        ? { ...timer, remaining: lerp(from.turn, timer.remaining, progress) }
        : timer,
    )
    return { ...server, timers }
  })
  return { ...scene, servers }
}

/** Moves a server with its links, over the other servers and without its labels. */
function liftServer(scene: RingScene, id: ServerId, center: Point): RingScene {
  const { layout, servers, decisions } = scene
  const lifted = servers[id - 1]
  if (lifted === undefined) return scene
  return {
    ...scene,
    layout: { ...layout, servers: layout.servers.with(id - 1, center) },
    servers: [...servers.filter((server) => server !== lifted), { ...lifted, status: null }],
    decisions: decisions.filter(({ server }) => server !== id),
  }
}

/** Turns the messages into dots, so that they hide nothing of a preview. */
const shrinkMessages = (scene: RingScene): RingScene => ({
  ...scene,
  messages: scene.messages.map((message) => ({ ...message, label: null })),
})

/** Leaves out the labels and clients that overlap a box. */
function clearBox(scene: RingScene, cleared: Box | null): RingScene {
  const isClear = (part: { box: Box } | null) =>
    part === null || cleared === null || !boxesOverlap(part.box, cleared)
  return {
    ...scene,
    servers: scene.servers.map((server) => (isClear(server.status) ? server : { ...server, status: null })),
    sides: scene.sides.map((side) => (isClear(side.placed) ? side : { ...side, placed: null })),
    clients: scene.clients
      .filter(isClear)
      .map((client) => (isClear(client.status) ? client : { ...client, status: null })),
    decisions: scene.decisions.filter(isClear),
  }
}

/** Returns the square around a server that also holds a crown or a timer's handle. */
const getServerBox = ({ layout }: RingScene, id: ServerId): Box =>
  inflate({ ...getNodePosition(layout, id), width: 0, height: 0 }, CROWN_RADII.top * layout.radius)

const omitMessages = (scene: RingScene, omitted: readonly SceneMessage[]): RingScene => ({
  ...scene,
  messages: scene.messages.filter((message) => !omitted.includes(message)),
  request: omitted.some((message) => message === scene.request) ? null : scene.request,
})
