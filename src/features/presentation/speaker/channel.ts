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

/**
 * The presentation's current state, sent from the audience (projector) window to the speaker-notes window.
 */
export interface PresentationStatus {
  /** The scenario being presented, or `null` if it is unchanged since the previous message. */
  readonly scenario: Scenario | null
  readonly position: StoredPosition
  readonly playback: PlaybackStatus

  /** Where playback is while the presenter is stepping, or while it is inside an event. */
  readonly step: Rest | null
  /** The tab that is chosen in the debugger pane. If there is one, the arrows move by single events. */
  readonly debuggerTab: PersistentDebuggerTab | null
  /** The lesson and how far the class is with it, or `null` if that is unchanged since the previous message. */
  readonly lessonState: LessonState | null

  /** What Next does at the current step, such as "Show me". */
  readonly nextLabel: string
  /** The slide that Next will show, if any. */
  readonly upcoming: UpcomingSlide | null
  /** Whether the presenter has left the lesson to experiment. */
  readonly isSuspended: boolean
  readonly isBlank: boolean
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
  /** A use of the speaker window's seek bar. Both windows have the same schedule, and so the same viewing times. */
  | { readonly kind: 'seek'; readonly viewingMs: number }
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
 * @param side The window at the other end.
 */
export function openSpeakerWindowChannel<Side extends keyof Inboxes>(
  side: Side,
  id: string,
  onMessage: (message: Inboxes[Exclude<keyof Inboxes, Side>]) => void,
): SpeakerWindowChannel<Inboxes[Side]> {
  const channel = new BroadcastChannel(`whitewater-speaker-${id}`)
  channel.onmessage = ({ data }) => {
    if (data.to !== side) onMessage(data.message)
  }
  return {
    send: (message) => channel.postMessage({ to: side, message }),
    close: () => channel.close(),
  }
}
