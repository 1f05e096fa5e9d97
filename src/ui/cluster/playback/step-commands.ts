// The arrows play from caption to caption, and with Shift they move by single events. The debugger swaps the two.

import { useContext } from 'react'
import { useStore } from 'zustand'
import { stepPlayback, stepPlaybackByEvent } from '#services/actions/playback.ts'
import type { UiCommandId, ViewCommandHandler } from '#services/commands/command.ts'
import { DebuggerOpenContext } from '../../hooks/debugger-context.ts'
import { getDebuggerStore } from '../../hooks/debugger-state.ts'
import { useRun } from '../../hooks/run-context.ts'

/** Returns the command that moves forward (1) or back (−1), by a single event or by a step. */
export function getStepCommand(direction: 1 | -1, isByEvent: boolean): UiCommandId {
  if (isByEvent) return direction === 1 ? 'time.nextEvent' : 'time.previousEvent'
  return direction === 1 ? 'time.stepForward' : 'time.stepBack'
}

/** Whether single events are the default, because the view shows the rules or the user's code that each one runs. */
export function usePrefersSingleEvents(): boolean {
  const run = useRun()
  const isPaneOpen = useStore(getDebuggerStore(run), ({ tab }) => tab !== null)
  return useContext(DebuggerOpenContext) ?? (isPaneOpen || run.hasProgram)
}

/** While that is so, a view installs these to swap the meanings of the arrows with and without Shift. */
export const SINGLE_EVENT_BINDINGS: readonly ViewCommandHandler[] = [
  { id: 'time.nextEvent', keys: ['ArrowRight'], run: (run) => stepPlaybackByEvent(run, 1) },
  { id: 'time.previousEvent', keys: ['ArrowLeft'], run: (run) => stepPlaybackByEvent(run, -1) },
  { id: 'time.stepForward', keys: ['Shift+ArrowRight'], run: (run) => stepPlayback(run, 1) },
  { id: 'time.stepBack', keys: ['Shift+ArrowLeft'], run: (run) => stepPlayback(run, -1) },
]
