import { unreachable } from '../../core/base/assert.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { redo, undo } from '../../services/actions/edit.ts'
import {
  changeSpeed,
  goToEnd,
  goToStart,
  jump,
  stepEvent,
  togglePlay,
} from '../../services/actions/navigate.ts'
import { heal, isolateOrHeal } from '../../services/actions/servers.ts'
import { isSingleKey, type KeyName, keyPressed } from '../../services/commands/keys.ts'
import { selectedServer, setSelection } from '../../services/selection/selection.ts'
import { openCommandBox, pickServer, putToolAway, takeTool } from '../../services/selection/tools.ts'
import { forward } from '../../services/tour/questions.ts'
import { go } from '../../services/tour/tour.ts'
import type { Dialog } from '../../services/ui-state/page.ts'
import { openDialog, page, say, stopPresenting, togglePresenting } from '../../services/ui-state/page.ts'
import { preferences } from '../../services/ui-state/preferences.ts'
import { isFocusClicked } from '../components/focus.ts'

/** These lie beside the stage: they leave the keys to it. */
const BESIDE: readonly Dialog[] = ['settings', 'rules', 'find', 'stops']

/** What a view makes of a key before it means what it means everywhere. True if it has taken it. */
export type TakeKey = (event: KeyboardEvent) => boolean

/** Follows the keyboard of the whole page. Returns how to end that. */
export function listenToKeys(run: Run, takeFirst: TakeKey): () => void {
  const onDown = (event: KeyboardEvent) => onKey(run, event, takeFirst)
  const onDownFirst = (event: KeyboardEvent) => onKeyAfterClick(run, event, takeFirst)
  window.addEventListener('keydown', onDown)
  window.addEventListener('keydown', onDownFirst, true)
  return () => {
    window.removeEventListener('keydown', onDown)
    window.removeEventListener('keydown', onDownFirst, true)
  }
}

/** What a key does. What has the focus comes first: a field keeps its letters, a slider its arrows. */
function onKey(run: Run, event: KeyboardEvent, first: TakeKey): void {
  if (event.defaultPrevented || isDialogAlone() || isTyping(event) || isOwn(event)) return
  take(run, event, first)
}

/** A button that was clicked leaves Space and Enter to the page, as in any player; one reached by Tab keeps them. */
function onKeyAfterClick(run: Run, event: KeyboardEvent, first: TakeKey): void {
  if (!isPress(event) || !isFocusClicked() || !isButton(event) || isDialogAlone()) return
  event.stopPropagation()
  take(run, event, first)
}

function take(run: Run, event: KeyboardEvent, first: TakeKey): void {
  if (first(event)) return event.preventDefault()
  const name = keyPressed(event)
  if (name === null || (isSingleKey(event) && !preferences.getState().singleKeys)) return
  event.preventDefault()
  doKey(run, name, event)
}

export function isDialogAlone(): boolean {
  const { dialog } = page.getState()
  return dialog !== null && !BESIDE.includes(dialog)
}

/** Whether a view that has few keys of its own may take this one. */
export const isFree = (event: KeyboardEvent): boolean =>
  !isDialogAlone() &&
  !(event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) &&
  (!isSingleKey(event) || preferences.getState().singleKeys)

function isTyping({ target }: KeyboardEvent): boolean {
  return (
    target instanceof HTMLElement &&
    target.matches(
      'input:not([type=range], [type=radio], [type=checkbox]), textarea, select, [contenteditable]',
    )
  )
}

const isPress = ({ key }: KeyboardEvent): boolean => key === ' ' || key === 'Enter'

const isButton = ({ target }: KeyboardEvent): boolean =>
  target instanceof Element && target.closest('button, a, summary, [role=button]') !== null

/** Whether the focused control has a use of its own for a key. */
function isOwn(event: KeyboardEvent): boolean {
  const { target, key } = event
  if (!(target instanceof Element)) return false
  if (isPress(event))
    return isButton(event) || (key === ' ' && target.matches('[type=radio], [type=checkbox]'))
  const arrows = target.closest(
    '[role=slider], input[type=range], [role=tab], [role=grid], [data-own-arrows]',
  )
  return arrows !== null && /^(Arrow|Home|End|Page)/.test(key)
}

export function doKey(run: Run, name: KeyName, { key }: KeyboardEvent): void {
  const selected = selectedServer(run)
  switch (name) {
    case 'play':
      return togglePlay(run)
    case 'next event':
      return stepEvent(run, 1)
    case 'last event':
      return stepEvent(run, -1)
    case 'next beat':
      return beat(run, 1)
    case 'last beat':
      return beat(run, -1)
    case 'slower':
      return changeSpeed(run, 1)
    case 'faster':
      return changeSpeed(run, -1)
    case 'start':
      return goToStart(run)
    case 'end':
      return goToEnd(run, run.records.knownTo)
    case 'select':
      if (Number(key) <= (run.state.getState().frame?.servers.length ?? 0)) pickServer(run, Number(key))
      return
    case 'crash':
      return takeTool(run, 'crash')
    case 'time out':
      return takeTool(run, 'timeout')
    case 'isolate':
      return selected === null ? say('Select a server first.') : isolateOrHeal(run, selected)
    case 'select tool':
      return putToolAway(run)
    case 'partition':
      return takeTool(run, 'partition')
    case 'members':
      return takeTool(run, 'members')
    case 'heal':
      return heal(run)
    case 'command':
      return openCommandBox(run)
    case 'undo':
      return undo(run)
    case 'redo':
      return redo(run)
    case 'rules':
      return openDialog('rules')
    case 'find':
      return openDialog('find')
    case 'present':
      return togglePresenting()
    case 'join':
      return openDialog('join')
    case 'picture':
      return openDialog('picture')
    case 'keys':
      return openDialog('keys')
    case 'leave':
      return leave(run)
    default:
      return unreachable(name)
  }
}

/** A clicker goes by the stops of a scenario, and by main events where there are none. */
function beat(run: Run, by: 1 | -1): void {
  const hasGone = by === 1 ? forward(run) : go(run, -1)
  if (!hasGone) void jump(run, 'beat', by)
}

/** Leaves one thing at a time: the tool, then the selection, then present mode. */
function leave(run: Run): void {
  const { tool, selection } = run.state.getState()
  if (tool !== 'select') putToolAway(run)
  else if (selection !== null) setSelection(run, null)
  else stopPresenting()
}
