// The user can point at a picture and ask wherever its view has a place for the answer to "Why?". That leaves out the
// lesson editor, thumbnails, and homework while it withholds its tools.

import { dequal } from 'dequal'
import { use, useLayoutEffect, useMemo } from 'react'
import { useStore } from 'zustand'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import {
  askWhyAbout,
  getWhyPlaceCountStore,
  getWhyStore,
  isWhyOpen,
  openWhy,
  releaseWhySubject,
} from '#services/actions/why.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { getDebuggerStore, whyCannotShowDebugger } from './debugger-state.ts'
import { useRun } from './run-context.ts'
import { AskingRunContext } from './use-lesson-state.ts'

/** Says that the calling view can show the current run's answers, while it is mounted and `isOffered`. */
export function useOfferWhy(isOffered = true): void {
  const run = useRun()
  useLayoutEffect(() => {
    if (!isOffered) return
    // Creating that store makes a new step of a lesson clear the subject.
    getDebuggerStore(run)
    getWhyPlaceCountStore(run).setState((count) => count + 1)
    return () => getWhyPlaceCountStore(run).setState((count) => count - 1)
  }, [run, isOffered])
}

/** Asks about something in a picture. Asking about the same thing again deselects it. */
export type PointAt = (subject: WhySubject) => void

/** The subject of "Why?", and the function that changes it. Both are `null` where there is no "Why?". */
export interface Pointing {
  readonly subject: WhySubject | null
  readonly pointAt: PointAt | null
}

/** Returns what the user has pointed at in the current run's pictures. */
export function usePointing(): Pointing {
  const run = useRun()
  // In a comparison, the original run has the lesson, the clock and the one "Why?" button.
  const opener = use(AskingRunContext) ?? run
  const isOffered = useStore(getWhyPlaceCountStore(run), (count) => count > 0)
  const subject = useStore(getWhyStore(run), (state) => state.subject)
  return useMemo(() => {
    const pointAt: PointAt = (target) => {
      const refusal = whyCannotShowDebugger(opener)
      if (refusal !== null) return showToast(refusal)
      if (dequal(target, subject) && isWhyOpen(opener)) return releaseWhySubject(run)
      openWhy(opener)
      askWhyAbout(run, target)
    }
    return isOffered ? { subject, pointAt } : { subject: null, pointAt: null }
  }, [run, opener, isOffered, subject])
}
