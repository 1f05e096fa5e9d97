import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useDeep } from '#ui/components/hooks/use-deep.ts'
import type { ProgramEvent, ProgramView } from '../model/playback/program-playback.ts'
import type { ProgramSession, ProgramSessionState } from '../state/program-session.ts'
import { getProgramView, type ProgramCounterexample } from '../worker/protocol.ts'

/** Provides the open program of Build Raft. */
export const ProgramContext = createContext<ProgramSession | null>(null)

/**
 * Returns the session from the nearest `ProgramContext`.
 * @throws Error if there is no provider.
 */
export function useProgramSession(): ProgramSession {
  const session = useContext(ProgramContext)
  if (session === null) throw new Error('useProgramSession requires a ProgramContext provider')
  return session
}

/** Selects a value from the session's state. */
export const useProgramState = <T>(selector: (state: ProgramSessionState) => T): T =>
  useStore(useProgramSession().state, selector)

/**
 * Selects from the program's part of the displayed frame. Returns `null` while there is no frame, or the frame still
 * belongs to an earlier run.
 */
function useProgramView<T>(select: (view: ProgramView, playing: boolean) => T): T | null {
  const run = useRun()
  return useRunState(
    useDeep(({ frame, playing }) => {
      const view = frame !== null && run.isCurrentFrame(frame) ? getProgramView(frame) : undefined
      return view === undefined ? null : select(view, playing)
    }),
  )
}

/** Returns the event that the caption and the editor show. During playback it skips heartbeats, to avoid flicker. */
export const useShownEvent = (): ProgramEvent | null =>
  useProgramView((view, playing) => (playing ? view.lastNotableEvent : view.lastEvent))

/** Returns the error that has ended the run at the displayed position, if any. */
export const useProgramError = (): ProgramView['error'] => useProgramView(({ error }) => error)

/** Returns the failed check's counterexample if its run is open at the failing event, and otherwise `null`. */
export function useFailureHere(): ProgramCounterexample | null {
  const run = useRun()
  const failure = useProgramState(({ shownFailure }) => shownFailure)
  return useRunState(({ frame }) =>
    frame !== null && run.isCurrentFrame(frame) && frame.eventCount === failure?.eventCount ? failure : null,
  )
}
