// The messages between the two browser windows of a presentation: the *audience window* on the projector, and the
// *speaker window* with the presenter's notes.
//
// The speaker window connects by sending `hello`. From then on, the audience window sends its status, from which the
// speaker window reproduces the slide, and the speaker window sends the presenter's commands back.

import type { Episode } from '#analysis/episodes/episode.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { EditOperation } from '#engine/client/run/edit-history.ts'
import type { Rest } from '#engine/client/run/find-rest.ts'
import type { PlaybackStatus } from '#services/actions/playback.ts'
import type { UiCommandId } from '#services/commands/command.ts'
import type { LessonState } from '#services/lesson-player/lesson-state.ts'
import type { PersistentDebuggerTab } from '#ui/hooks/debugger-state.ts'
import type { UpcomingSlide } from '../control/navigation.ts'

/** The presentation's current state, sent from the audience window to the speaker window. */
export interface PresentationStatus {
  /** The scenario being presented, or `null` if it is unchanged since the previous message. */
  readonly scenario: Scenario | null
  /** How far the scenario has been simulated. */
  readonly position: StoredPosition
  readonly playback: PlaybackStatus
  /**
   * Where playback has stopped, more exactly than `position` can say. It is `null` unless the presenter is using the
   * ‹ and › buttons or playback is partway through showing an event. Despite its name, it is not a step of the lesson.
   */
  readonly step: Rest | null
  /** The tab of the debugger pane, or `null` if that is closed. While it is open, arrow keys move by single events. */
  readonly debuggerTab: PersistentDebuggerTab | null
  /** The lesson and how far the class is with it, or `null` if that is unchanged since the previous message. */
  readonly lessonState: LessonState | null

  /** What Next does at the current step, such as "Show me". */
  readonly nextLabel: string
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

/** The message that the audience window sends on connecting. An open speaker window replies with `hello`. */
type Ping = 'ping'

/** A message from the speaker window to the audience window. */
export type PresenterCommand =
  | { readonly kind: 'hello' }
  | { readonly kind: 'command'; readonly id: UiCommandId }
  | { readonly kind: 'closeDialog' }
  | { readonly kind: 'goToStep'; readonly stepNumber: number }
  /** A seek to a time on the seek bar, in ms of playback. Both windows compute the same times for a run. */
  | { readonly kind: 'seek'; readonly viewingMs: number }
  /** Replays a stretch of the run that the seek bar marks, such as an election. */
  | ({ readonly kind: 'replay' } & Pick<Episode, 'start' | 'end'>)
  /** An answer that was entered on the speaker window's picture. */
  | ({ readonly kind: 'answer' } & Pick<LessonState, 'chosenAnswers' | 'isAnswerRevealed'>)
  /** Plays a scenario's steps, after which the presentation returns to the current step. */
  | { readonly kind: 'detour'; readonly scenario: Scenario }
  /** A scenario edit made in the speaker window, to be repeated in the audience window. */
  | { readonly kind: 'edit'; readonly step: EditOperation }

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
 * @param recipient The window at the other end.
 * @param presentationId Keeps the windows of different presentations apart.
 * @param onMessage Called with each message that is addressed to this end.
 */
export function openSpeakerWindowChannel<Recipient extends keyof Inboxes>(
  recipient: Recipient,
  presentationId: string,
  onMessage: (message: Inboxes[Exclude<keyof Inboxes, Recipient>]) => void,
): SpeakerWindowChannel<Inboxes[Recipient]> {
  const channel = new BroadcastChannel(`whitewater-speaker-${presentationId}`)
  channel.onmessage = ({ data }) => {
    if (data.to !== recipient) onMessage(data.message)
  }
  return {
    send: (message) => channel.postMessage({ to: recipient, message }),
    close: () => channel.close(),
  }
}
