// Opens and closes the answer to "Why?" and the list of causes that it can unfold, and keeps track of its subject.

import { dequal } from 'dequal'
import { createStore } from 'zustand/vanilla'
import type { Micros } from '#core/base/ids.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { addAnswerSource } from '#engine/client/run/view-state.ts'
import type { CauseTopic } from '#engine/protocol/protocol.ts'
import { isPlayingOn, pausePlayback } from './playback.ts'

/** What a list of causes explains. */
export interface CauseSubject {
  /** The index of the event whose causes are listed. */
  readonly event: number
  readonly topic: CauseTopic
  /** The caption that the list starts with. It takes the place of its event's own row, if the list has one. */
  readonly caption?: {
    readonly headline: string
    readonly event: number
    readonly at: Micros
    readonly isStatus: boolean
  }
}

export interface WhyState {
  readonly isOpen: boolean
  /** What the user has selected. Without it, the answer is about the caption. */
  readonly subject: WhySubject | null
  /**
   * The run's selection, if the user made it and not a step or a link. It is the subject, except while the user asks
   * about something that has no actions, such as an entry.
   */
  readonly ownSelection: SelectedServerOrMessage | null
  /** The unfolded list, with where playback was then. It stays the same while the user visits the causes. */
  readonly causes: (CauseSubject & { readonly from: Bookmark }) | null
  /** What the argument on screen rests on, for the pictures to point out. */
  readonly highlights: readonly HighlightTarget[]
}

/** Returns the store that says whether a run's answer is open. Playing or editing closes it, but stepping does not. */
export const getWhyStore = memoizePerRun((run) => {
  const store = createStore<WhyState>(() => ({
    isOpen: false,
    subject: null,
    ownSelection: null,
    causes: null,
    highlights: [],
  }))
  run.state.subscribe(({ operations, openCount, selection }, before) => {
    const { isOpen, subject, ownSelection } = store.getState()
    if (ownSelection && (openCount !== before.openCount || !dequal(selection, ownSelection)))
      store.setState({ ownSelection: null, subject: subject === ownSelection ? null : subject })
    if (isOpen && (isPlayingOn(run) || operations !== before.operations)) closeWhy(run)
  })
  addAnswerSource(run, () => {
    const { isOpen, subject } = store.getState()
    return isOpen ? { why: subject ?? { kind: 'caption' } } : {}
  })
  return store
})

/** Returns the store that counts the mounted views with a place for a run's answers. Without one, there is no "Why?". */
export const getWhyPlaceCountStore = memoizePerRun(() => createStore(() => 0))

export const isWhyOpen = (run: Run): boolean => getWhyStore(run).getState().isOpen

/** Pauses, and shows the reason for the caption or, given a subject, the list of its causes. */
export function openWhy(run: Run, subject?: CauseSubject): void {
  pausePlayback(run)
  const from = run.player.getBookmark()
  getWhyStore(run).setState({ isOpen: true, causes: subject && from ? { ...subject, from } : null })
}

/** Pauses, and shows the answer about something that the user has selected. */
export function askWhyAbout(run: Run, subject: WhySubject): void {
  getWhyStore(run).setState({ subject })
  openWhy(run)
}

/** Makes the user's own selection the subject, without opening the answer. With `null`, there is none. */
export function setOwnSelection(run: Run, selection: SelectedServerOrMessage | null): void {
  const store = getWhyStore(run)
  // The list of causes stays, unless there is a new answer to show.
  store.setState({ subject: selection, ownSelection: selection, ...(selection && { causes: null }) })
}

/** Lets go of a subject that has no actions, such as an entry. */
export function releaseWhySubject(run: Run): void {
  getWhyStore(run).setState(({ ownSelection }) => ({ subject: ownSelection }))
}

export function closeWhy(run: Run): void {
  getWhyStore(run).setState(({ ownSelection }) => ({ isOpen: false, causes: null, subject: ownSelection }))
}

export const toggleWhy = (run: Run): void => (isWhyOpen(run) ? closeWhy(run) : openWhy(run))
