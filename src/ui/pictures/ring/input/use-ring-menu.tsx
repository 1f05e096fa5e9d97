import { dequal } from 'dequal'
import { type RefObject, useState } from 'react'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import {
  findSelectedTarget,
  isPickingHighlights,
  type PictureTarget,
  selectTarget,
  setSelection,
} from '#services/selection/selection.ts'
import { isDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { ToastErrorBoundary } from '../../../components/errors/boundaries.tsx'
import { useRun } from '../../../components/hooks/run-context.ts'
import { lazyComponent } from '../../../components/lazy/lazy-component.tsx'
import type { ListMenuItems } from '../../../controls/actions/target-actions.ts'
import { centerOf, lerpPoint, type Point } from '../../common/geometry.ts'
import { getNodePosition } from '../layout/ring-layout.ts'
import type { RingScene } from '../scene/shapes.ts'
import type { OpenMenu } from './TargetMenu.tsx'
import { type Press, useContextMenuGesture } from './use-context-menu-gesture.ts'
import { useMenuKeyTarget } from './use-menu-key-target.ts'

const TargetMenu = lazyComponent(() => import('./TargetMenu.tsx').then((module) => module.TargetMenu), {
  onCancel: ({ onClose }) => onClose(),
})

/**
 * Gives the ring's servers, messages and links a context menu. Opening it selects its target.
 * @param listItems Limits the menu, as in a lesson. Without it, the menu has every action.
 * @returns The menu to render, or `null` while it is closed, and the event handlers for the ring's pane.
 */
export function useRingMenu(
  pane: RefObject<HTMLElement | null>,
  scene: RefObject<RingScene | null>,
  listItems?: ListMenuItems,
) {
  const run = useRun()
  const [openMenu, setOpenMenu] = useState<OpenMenu | null>(null)
  // The menu's React key. The press that opens a menu also closes the previous one, so each must be a new component.
  const [openCount, setOpenCount] = useState(0)

  // Opens the menu for a right click or a long press, or for the keyboard's menu key if `press` is `null`. Returns
  // whether a menu opened. If none did, the browser shows its own.
  const tryOpenMenu = (press: Press<PictureTarget> | null): boolean => {
    const frame = run.player.getMoment()?.frame ?? null
    const menu =
      press === null
        ? placeMenuOnTarget(findKeyboardTarget(), pane.current, scene.current)
        : placeMenuAtPress(press)
    // There is no menu while an author is clicking on what a step of a lesson should highlight.
    if (menu === null || frame === null || isPickingHighlights(run)) return false
    if (listItems?.(run, frame, menu.target).length === 0) return false
    selectTarget(run, menu.target)
    setOpenMenu(menu)
    setOpenCount(openCount + 1)
    return true
  }

  // `tryOpenMenu` runs only on a later event, by which time `findKeyboardTarget` is defined.
  const gesture = useContextMenuGesture<PictureTarget>(tryOpenMenu, () => run.state.getState().isFrozen)
  const findKeyboardTarget = useMenuKeyTarget(pane, gesture.onKeyDown)

  // Closing the menu deselects its target, because a selection hides the action bar's usual buttons. The selection
  // stays if a tool, the debugger or the inspect dialog is using it.
  const close = () => {
    const state = run.state.getState()
    const isSelectionInUse =
      state.tool !== 'select' || isDebuggerOpen(run) || uiStore.getState().dialog === 'inspect'
    if (!isSelectionInUse && dequal(findSelectedTarget(state), openMenu?.target)) setSelection(run, null)
    setOpenMenu(null)
  }

  const menu = openMenu && (
    <ToastErrorBoundary key={openCount} onError={close}>
      <TargetMenu {...openMenu} listItems={listItems} onClose={close} />
    </ToastErrorBoundary>
  )
  return { menu, gesture }
}

/** Places a menu that the keyboard opened at the center of its target. Returns `null` if no target is on screen. */
function placeMenuOnTarget(
  target: PictureTarget | null,
  pane: HTMLElement | null,
  scene: RingScene | null,
): OpenMenu | null {
  const center = target && scene && locateTarget(scene, target)
  if (target === null || center === null || pane === null) return null
  const { left, top } = pane.getBoundingClientRect()
  return { target, at: { x: left + center.x, y: top + center.y }, initialFocus: 'firstItem' }
}

/** Places a menu at the pointer. Returns `null` if the press was not on a target. */
const placeMenuAtPress = ({ target, x, y }: Press<PictureTarget>): OpenMenu | null =>
  target && { target, at: { x, y }, initialFocus: 'menu' }

/** Returns a target's center on the ring, or `null` for a message that is not drawn. */
function locateTarget({ layout, messages }: RingScene, target: PictureTarget): Point | null {
  if (target.kind === 'server') return getNodePosition(layout, target.server)
  if (target.kind === 'link') {
    if (target.link === 'wall') return layout.walls[0]?.a ?? null
    return lerpPoint(getNodePosition(layout, target.link[0]), getNodePosition(layout, target.link[1]), 0.5)
  }
  const message = messages.find(({ flight }) => isSameMessageId(flight.id, target.message))
  return message === undefined ? null : centerOf(message.box)
}
