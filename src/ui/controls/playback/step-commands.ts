// Chooses what the arrow keys and the ‹ and › buttons do. They normally play from one caption to the next, and with
// Shift they move by a single simulation event. While the user is debugging, the two are swapped.

import { useContext } from 'react'
import { useStore } from 'zustand'
import { stepPlayback, stepPlaybackByEvent } from '#services/actions/playback.ts'
import type { UiCommandId, ViewCommandHandler } from '#services/commands/command.ts'
import { DebuggerOpenContext } from '../../components/hooks/debugger-context.ts'
import { getDebuggerStore } from '../../components/hooks/debugger-state.ts'
import { useRun } from '../../components/hooks/run-context.ts'

/** Returns the command that moves forward (1) or back (−1), by a single event or to the adjacent caption. */
export function getStepCommand(direction: 1 | -1, isByEvent: boolean): UiCommandId {
  if (isByEvent) return direction === 1 ? 'time.nextEvent' : 'time.previousEvent'
  return direction === 1 ? 'time.stepForward' : 'time.stepBack'
}

/** Whether single events are the default, because the view shows the Raft rules or user code that each event runs. */
export function usePrefersSingleEvents(): boolean {
  const run = useRun()
  const isDebuggerPaneOpen = useStore(getDebuggerStore(run), ({ tab }) => tab !== null)
  // Only the simulator and the trace viewer provide this context. Elsewhere it is `null`.
  return useContext(DebuggerOpenContext) ?? (isDebuggerPaneOpen || run.capabilities.showsCode)
}

/** The swapped key bindings, which a view installs while single events are the default. */
export const SINGLE_EVENT_BINDINGS: readonly ViewCommandHandler[] = [
  { id: 'time.nextEvent', keys: ['ArrowRight'], run: (run) => stepPlaybackByEvent(run, 1) },
  { id: 'time.previousEvent', keys: ['ArrowLeft'], run: (run) => stepPlaybackByEvent(run, -1) },
  { id: 'time.stepForward', keys: ['Shift+ArrowRight'], run: (run) => stepPlayback(run, 1) },
  { id: 'time.stepBack', keys: ['Shift+ArrowLeft'], run: (run) => stepPlayback(run, -1) },
]
