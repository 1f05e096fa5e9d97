import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useDeep } from '#ui/hooks/use-deep.ts'
import type { ProgramEvent } from '../model/playback/program-playback.ts'
import type { LabSession, LabState } from '../state/lab-session.ts'
import type { LabCounterexample } from '../worker/protocol.ts'
import { getProgramView } from '../worker/protocol.ts'

/** Provides the open program of Build Raft. */
export const LabContext = createContext<LabSession | null>(null)

/**
 * Returns the session from the nearest `LabContext`.
 * @throws Error if there is no provider.
 */
export function useLab(): LabSession {
  const session = useContext(LabContext)
  if (session === null) throw new Error('useLab requires a LabContext provider')
  return session
}

/** Selects a value from the session's state. */
export const useLabState = <T>(selector: (state: LabState) => T): T => useStore(useLab().state, selector)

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
export function useFailureHere(): LabCounterexample | null {
  const run = useRun()
  const failure = useLabState(({ shownFailure }) => shownFailure)
  return useRunState(({ frame }) =>
    frame !== null && run.isCurrentFrame(frame) && frame.events === failure?.events ? failure : null,
  )
}
