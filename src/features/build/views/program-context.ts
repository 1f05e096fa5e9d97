import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useDeep } from '#ui/hooks/use-deep.ts'
import type { ProgramEvent } from '../model/playback/program-playback.ts'
import type { ProgramSession, ProgramSessionState } from '../state/program-session.ts'
import type { ProgramCounterexample } from '../worker/protocol.ts'
import { getProgramView } from '../worker/protocol.ts'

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

/** Returns the event that the caption and the editor show. Playback passes over heartbeats, which would flicker. */
export function useShownEvent(): ProgramEvent | null {
  const run = useRun()
  return useRunState(
    useDeep(({ frame, playing }) =>
      frame !== null && run.isCurrentFrame(frame)
        ? (getProgramView(frame)?.[playing ? 'lastNotableEvent' : 'lastEvent'] ?? null)
        : null,
    ),
  )
}

/** Returns the error that has ended the run at the displayed position, if any. */
export function useProgramError() {
  const run = useRun()
  return useRunState(
    useDeep(({ frame }) =>
      frame !== null && run.isCurrentFrame(frame) ? (getProgramView(frame)?.error ?? null) : null,
    ),
  )
}

/** Returns the failure that happens at the displayed position, if any. */
export function useFailureHere(): ProgramCounterexample | null {
  const run = useRun()
  const failure = useProgramState(({ shownFailure }) => shownFailure)
  return useRunState(({ frame }) =>
    frame !== null && run.isCurrentFrame(frame) && frame.events === failure?.events ? failure : null,
  )
}
