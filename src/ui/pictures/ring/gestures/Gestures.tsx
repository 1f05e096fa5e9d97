import { dequal } from 'dequal'
import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import type { AllowedMoves } from '#analysis/goals/controls.ts'
import type { ServerId } from '#core/base/ids.ts'
import { onAnimationFrame, requestRedraw } from '#engine/client/run/frame-loop.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import { addInterventions } from '#services/actions/edit.ts'
import { freezeTime } from '#services/actions/freeze-time.ts'
import {
  isPickingHighlights,
  type PictureTarget,
  resetRingTool,
  toPartitionGroups,
} from '#services/selection/selection.ts'
import { reducedMotionQuery } from '../../../components/hooks/browser.ts'
import { useRun, useRunState } from '../../../components/hooks/run-context.ts'
import { useCurrentStep } from '../../../components/hooks/use-lesson-state.ts'
import { type Size, smoothstep } from '../../common/geometry.ts'
import type { RingPreviewStore } from '../drawing/ring-preview.ts'
import { locateInElement } from '../input/use-ring-pointer.ts'
import { areServersMoving, type RingScene } from '../scene/shapes.ts'
import { type DragPath, type GestureContext, NO_OUTCOME } from './drag.ts'
import { type Gesture, interpretDrag } from './gesture.ts'
import { findOwnSelection, getGestureMode, showCutHint } from './gesture-mode.ts'
import { findGrip, type Grip, type Press } from './grip.ts'
import { previewGesture, previewPartition, previewRecipients, settle, showTimerHandles } from './previews.tsx'
import { type DragListener, trackDrags } from './track-drags.ts'

interface Props extends Size {
  readonly pane: RefObject<HTMLElement | null>
  readonly sceneRef: RefObject<RingScene | null>
  readonly preview: RingPreviewStore
  readonly allowed: AllowedMoves
  readonly isMenuOpen: boolean
  readonly findTarget: (event: PointerEvent) => PictureTarget | null
}

/** A finger that lifts this soon has only swiped, even if it started on something selected. */
const MAX_FLICK_MS = 300

/** Lets the user drag things on the ring. It renders nothing itself, but has the ring draw its `preview`. */
export function Gestures({ pane, sceneRef, preview, allowed, isMenuOpen, findTarget, width, height }: Props) {
  const run = useRun()
  const [drag, setDrag] = useState<{ readonly grip: Grip; readonly path: DragPath } | null>(null)
  const [hovered, setHovered] = useState<ServerId | null>(null)
  const [settling, startSettling] = useSettling(sceneRef)
  const selected = useRunState(findSelectedServer)
  const draft = toPartitionGroups(useRunState((state) => state.draftPartition))
  const recipients = useRunState(({ tool, draftRecipients }) => (tool === 'write' ? draftRecipients : null))

  const getContext = (scene = sceneRef.current): GestureContext | null => {
    const frame = run.player.getMoment()?.frame ?? null
    const omitsTimers = pane.current?.closest('[data-omits~=timers]') != null
    return scene && frame && { scene, frame, now: Math.floor(run.player.now), allowed, omitsTimers }
  }

  const readPress = (event: PointerEvent, element: HTMLElement): Press | null => {
    const isOnPicture = (event.target as Element).matches('.ring-svg, .ring-svg :not(.client *)')
    if (!isOnPicture || isMenuOpen || isPickingHighlights(run)) return null
    return {
      at: locateInElement(event, element),
      isTouch: event.pointerType === 'touch',
      hasDwelt: false,
      mode: getGestureMode(run),
      target: findTarget(event),
      selected: findOwnSelection(run),
    }
  }

  const showDrag = (grip: Grip, path: DragPath, element: HTMLElement) => {
    // Servers that are between two layouts have no sides to be dropped on.
    if (sceneRef.current && areServersMoving(sceneRef.current)) run.player.finishTransition()
    element.setAttribute('data-cursor', grip.kind === 'stroke' ? 'crosshair' : 'grabbing')
    setDrag({ grip, path })
  }

  const release = useEffectEvent((grip: Grip, path: DragPath, isCompleted: boolean) => {
    const context = getContext()
    const gesture = context && interpretDrag(context, grip, path)
    setDrag(null)
    setHovered(null)
    if (gesture === null) return
    startSettling(isCompleted ? gesture : { ...gesture, ...NO_OUTCOME })
    if (!isCompleted || gesture.interventions.length === 0) return
    if ('cuts' in gesture) run.state.setState({ hasDraggedNetwork: true })
    resetRingTool(run)
    addInterventions(run, gesture.interventions)
  })

  const onPress = useEffectEvent((event: PointerEvent, element: HTMLElement): DragListener | null => {
    const [context, press] = [getContext(), readPress(event, element)]
    if (context === null || press === null) return null
    const firstGrip = findGrip(context, press)
    let grip = firstGrip
    let shownPath: DragPath | null = null
    const pressedAt = performance.now()
    const isFlick = () =>
      press.isTouch && press.mode !== 'cutting' && performance.now() - pressedAt < MAX_FLICK_MS
    // Time stands still even before a dwell, so that a message stays under the pointer.
    const unfreeze = freezeTime(run)
    return {
      isHolding: () => grip !== null,
      onChange(path) {
        const isDwellAtPress = path.length === 1
        if (isDwellAtPress) grip = findGrip(context, { ...press, hasDwelt: true })
        if (grip === null) return unfreeze()
        // A dwell that takes nothing new is only a slow click.
        if (isDwellAtPress && dequal(grip, firstGrip)) return
        if (!isDwellAtPress) element.setPointerCapture(event.pointerId)
        shownPath = path
        showDrag(grip, path, element)
      },
      onEnd(path) {
        if (grip !== null && shownPath !== null) release(grip, shownPath, path !== null && !isFlick())
        else if (path !== null && interpretDrag(context, { kind: 'stroke' }, path)?.interventions.length)
          showCutHint(run, press)
        element.removeAttribute('data-cursor')
        unfreeze()
      },
    }
  })

  const onHover = useEffectEvent((event: PointerEvent, element: HTMLElement) => {
    if (event.buttons !== 0) return
    const [context, press] = [getContext(), readPress(event, element)]
    const grip = context && press && findGrip(context, press)
    const target = findTarget(event)
    const holder = grip?.kind === 'timer' ? grip : target
    setHovered(holder !== null && 'server' in holder ? holder.server : null)
    // A link keeps the cursor for a click.
    if (grip === null || (grip.kind === 'stroke' && target !== null)) element.removeAttribute('data-cursor')
    else element.setAttribute('data-cursor', grip.kind === 'stroke' ? 'crosshair' : 'grab')
  })

  const cancelDrag = useRef<() => void>(undefined)
  useEffect(() => {
    const element = pane.current
    if (element === null) return
    const mounted = new AbortController()
    const { signal } = mounted
    cancelDrag.current = trackDrags(element, (event) => onPress(event, element), signal)
    element.addEventListener('pointermove', (event) => onHover(event, element), { signal })
    element.addEventListener('pointerleave', () => setHovered(null), { signal })
    return () => {
      mounted.abort()
      element.removeAttribute('data-cursor')
      preview.setState({ apply: null })
    }
  }, [pane, preview])

  const scenario = useRunState((state) => state.scenario)
  const step = useCurrentStep()
  // biome-ignore lint/correctness/useExhaustiveDependencies: A change to any of these takes the ground from under a drag.
  useLayoutEffect(() => cancelDrag.current?.(), [scenario, step, width, height, isMenuOpen])

  const isTimerGoal = step?.question?.kind === 'goal' && step.question.allow.includes('set-timer')
  useLayoutEffect(() => {
    const apply = (scene: RingScene) => {
      const context = getContext(scene)
      if (context === null) return { scene }
      const gesture = drag && interpretDrag(context, drag.grip, drag.path)
      if (gesture !== null) return previewGesture(context, gesture)
      if (settling !== null) return settle(context, settling.gesture, settling.progress)
      if (recipients !== null) return previewRecipients(context, recipients)
      return draft === null
        ? showTimerHandles(
            context,
            isTimerGoal ? context.frame.servers.map(({ id }) => id) : [hovered, selected],
          )
        : previewPartition(context, draft)
    }
    preview.setState({ apply })
  })
  return null
}

const SETTLE_MS = 300

/** Times the glide of a released thing to its place. Returns its progress from 0 to 1, and a function that starts it. */
function useSettling(sceneRef: Props['sceneRef']) {
  const run = useRun()
  const [settling, setSettling] = useState<{ readonly gesture: Gesture; readonly progress: number } | null>(
    null,
  )
  const gesture = settling?.gesture
  useEffect(() => {
    if (gesture === undefined) return
    let elapsedMs = reducedMotionQuery().matches ? SETTLE_MS : 0
    return onAnimationFrame((frameMs) => {
      // The thing's new place is unknown until the worker has answered. The end of a long seek is too late to wait for.
      if (run.player.isSeeking() && run.state.getState().seekProgress === null) return
      elapsedMs += frameMs
      // A server waits at its new place for the others to reach theirs.
      const isOver = elapsedMs >= SETTLE_MS && sceneRef.current?.destination === undefined
      setSettling(isOver ? null : { gesture, progress: smoothstep(elapsedMs / SETTLE_MS) })
      if (elapsedMs < SETTLE_MS) requestRedraw()
    })
  }, [run, gesture, sceneRef])
  return [settling, (released: Gesture) => setSettling({ gesture: released, progress: 0 })] as const
}
