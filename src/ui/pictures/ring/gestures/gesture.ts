import { dequal } from 'dequal'
import { t } from '#core/i18n/translate.ts'
import type { DragPath, GestureContext } from './drag.ts'
import { drawStroke, type StrokeGesture } from './draw-stroke.ts'
import type { Grip } from './grip.ts'
import { moveServer, type ServerGesture } from './network-gestures.ts'
import { type MessageGesture, pullMessage } from './pull-message.ts'
import { followsRim, type TimerGesture, turnTimer } from './turn-timer.ts'

/** A drag so far: what its release would do, and what its preview draws. */
export type Gesture = ServerGesture | StrokeGesture | TimerGesture | MessageGesture

/** Works out what a drag means, for both its preview and its release. Returns `null` if the held thing is gone. */
export function interpretDrag(context: GestureContext, grip: Grip, path: DragPath): Gesture | null {
  switch (grip.kind) {
    case 'server':
      return carryServer(context, grip, path)
    case 'stroke':
      return drawStroke(context, path)
    case 'timer':
      return turnTimer(context, grip.server, path)
    case 'rim':
      return followsRim(context.scene.layout, grip.server, path)
        ? turnTimer(context, grip.server, path)
        : carryServer(context, grip, path)
    case 'message':
      return pullMessage(context, grip.message, path)
  }
}

function carryServer(
  context: GestureContext,
  { server, needsDwell }: Extract<Grip, { server: unknown }>,
  path: DragPath,
): ServerGesture {
  const gesture = moveServer(context, server, path)
  if (!needsDwell || gesture.target === null) return gesture
  const dwell = path.findLast(({ isDwell }) => isDwell)
  if (dwell && dequal(moveServer(context, server, [path[0], dwell]).target, gesture.target)) return gesture
  return { ...gesture, interventions: [], text: t('Hold it here…'), cuts: context.frame.cuts, target: null }
}
