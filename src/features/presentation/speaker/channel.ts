// The messages between the two browser windows of a presentation: the audience window on the projector, and the speaker
// window with the presenter's notes.
//
// The speaker window connects by sending `hello`. From then on, the audience window sends its status, from which the
// speaker window reproduces the slide, and the speaker window sends the presenter's commands back. The audience window
// sends `ping` when it starts, so that a speaker window that is already open says `hello` again.

import type { Episode } from '#analysis/episodes/episode.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import type { EditOperation } from '#engine/client/run/edit-history.ts'
import type { PlayingPlan } from '#services/actions/plan-state.ts'
import type { PlaybackStatus } from '#services/actions/playback.ts'
import type { UiCommandId } from '#services/commands/command.ts'
import type { DetourStyle, LessonState } from '#services/lesson-player/lesson-state.ts'
import type { PersistentDebuggerTab } from '#ui/components/hooks/debugger-state.ts'
import type { SlidePage } from '#ui/lesson/slide/slide-pages.ts'
import type { Point } from '#ui/pictures/common/geometry.ts'
import type { UpcomingSlide } from '../control/navigation.ts'

/** What the answer to "Why?" is about, or `null` while it is closed. Without a `subject`, it is about the caption. */
export type OpenWhy = { readonly subject: WhySubject | null } | null

/** The presentation's current state, sent from the audience window to the speaker window. */
export interface PresentationStatus {
  /** The scenario being presented, or `null` if it is unchanged since the previous message. */
  readonly scenario: Scenario | null
  /** What the audience sees. An action in the speaker window, such as a crash, applies to exactly that. */
  readonly position: Bookmark
  readonly playback: PlaybackStatus
  /** The tab of the debugger pane, or `null` if that is closed. While it is open, arrow keys move by single events. */
  readonly debuggerTab: PersistentDebuggerTab | null
  readonly why: OpenWhy
  /** The lesson and how far the class is with it, or `null` if that is unchanged since the previous message. */
  readonly lessonState: LessonState | null

  /** What Next does at the current step, such as "Show me". */
  readonly nextLabel: string
  /** How far a long slide is scrolled. */
  readonly page: SlidePage
  /** The slide that Next will show, if any. */
  readonly upcoming: UpcomingSlide | null
  /** Whether the presenter has left the lesson to experiment. */
  readonly isSuspended: boolean
  /** Whether the presenter has blanked the projector. */
  readonly isBlank: boolean
  /** Whether a dialog is open in the audience window. */
  readonly hasDialog: boolean
  /** The commands that can run in the audience window now. */
  readonly commands: readonly UiCommandId[]
}

/**
 * The audience window sends `ping` on connecting, and an open speaker window replies with `hello`. It sends `busy` in
 * place of a status while an edit has yet to be shown.
 */
type Ping = 'ping' | 'busy'

/** A message from the speaker window to the audience window. */
export type PresenterCommand =
  | { readonly kind: 'hello' }
  /** The reply to each status. A window that is closing cannot send any more, so only its silence shows that it is gone. */
  | { readonly kind: 'received' }
  | { readonly kind: 'command'; readonly id: UiCommandId }
  | { readonly kind: 'closeDialog' }
  /** Lets time run for an action that waits in the speaker window. */
  | { readonly kind: 'play' }
  /** Plays the plan that the latest edit has added. */
  | { readonly kind: 'plan'; readonly plan: PlayingPlan }
  | { readonly kind: 'freeze'; readonly isFrozen: boolean }
  /** Opens, changes or closes the answer to "Why?". With no subject, the audience window's own selection is used. */
  | { readonly kind: 'why'; readonly why: OpenWhy }
  /** A piece of the pointer's trail, from `toPictureFractions`. */
  | { readonly kind: 'point'; readonly piece: readonly Point[] }
  | { readonly kind: 'goToStep'; readonly stepNumber: number }
  /** A seek to a time on the seek bar, in ms of playback. Both windows compute the same times for a run. */
  | { readonly kind: 'seek'; readonly viewingMs: number }
  /** Replays an episode. */
  | ({ readonly kind: 'replay' } & Pick<Episode, 'start' | 'end'>)
  /** An answer that was entered on the speaker window's picture. */
  | ({ readonly kind: 'answer' } & Pick<LessonState, 'chosenAnswers' | 'isAnswerRevealed'>)
  /** Plays another lesson, after which the presentation returns to the current step. */
  | { readonly kind: 'detour'; readonly lesson: Lesson }
  /** Likewise, for a lesson that the search or a dialog has found, from one of its steps. */
  | {
      readonly kind: 'showDetour'
      readonly lesson: Lesson
      readonly stepNumber: number
      readonly style: DetourStyle
    }
  | { readonly kind: 'endDetour' }
  /** A scenario edit made in the speaker window, to be repeated in the audience window. */
  | { readonly kind: 'edit'; readonly edit: EditOperation }

/** The messages that each window receives. */
interface Inboxes {
  readonly audience: PresenterCommand
  readonly speaker: PresentationStatus | Ping
}

/** One end of the channel between the audience window and the speaker window. */
export interface SpeakerWindowChannel<Out> {
  send(message: Out): void
  close(): void
}

/**
 * Opens a BroadcastChannel between a presentation's audience window and its speaker window.
 * @param peer The window at the other end.
 * @param presentationId Keeps the windows of different presentations apart.
 * @param onMessage Called with each message that is addressed to this end.
 */
export function openSpeakerWindowChannel<Peer extends keyof Inboxes>(
  peer: Peer,
  presentationId: string,
  onMessage: (message: Inboxes[Exclude<keyof Inboxes, Peer>]) => void,
): SpeakerWindowChannel<Inboxes[Peer]> {
  const channel = new BroadcastChannel(`whitewater-speaker-${presentationId}`)
  channel.onmessage = ({ data }) => {
    const isForOtherEnd = data.to === peer
    if (isForOtherEnd) return
    onMessage(data.message)
  }
  return {
    send: (message) => channel.postMessage({ to: peer, message }),
    close: () => channel.close(),
  }
}
