import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { EditOperation } from '../../../engine/client/run/edits.ts'
import type { Position } from '../../../engine/protocol/protocol.ts'
import type { CommandId } from '../../../services/commands/command.ts'

/** What the speaker's window needs to know of the hall's. */
export interface PresentationStatus {
  /** `null` if it is still the same as was told before. */
  readonly scenario: Scenario | null
  readonly position: Position & { readonly kind: 'time' }
  /** What the present part is called. */
  readonly title: string
  /** Counts from 1. */
  readonly stop: number
  readonly stops: number
  /** What the audience reads, and is asked. */
  readonly words: string
  readonly question: string
  readonly isAnswered: boolean
  readonly notes: string
  /** What the next stop says; '' after the last. */
  readonly next: string
  /** Something is being tried: the lecture waits. */
  readonly isAway: boolean
  readonly isBlank: boolean
}

/** What a hall says that was opened anew: a speaker's window that is there answers. */
export type Ping = 'who is there?'

/** What the speaker wants the hall to do. */
export type PresenterCommand =
  | { readonly kind: 'hello' }
  | { readonly kind: 'command'; readonly id: CommandId }
  | { readonly kind: 'stop'; readonly stop: number }
  /** What the speaker did to the cluster in their own window. */
  | { readonly kind: 'edit'; readonly step: EditOperation }

type Side = 'hall' | 'speaker'
type Envelope =
  | { readonly to: 'hall'; readonly said: PresenterCommand }
  | { readonly to: 'speaker'; readonly said: PresentationStatus | Ping }

export interface SpeakerChannel<Out> {
  send(said: Out): void
  close(): void
}

/** A line between a hall and its speaker, which are two windows of one browser. */
export function openSpeakerChannel(
  side: 'speaker',
  id: string,
  onMessage: (command: PresenterCommand) => void,
): SpeakerChannel<PresentationStatus | Ping>
export function openSpeakerChannel(
  side: 'hall',
  id: string,
  onMessage: (status: PresentationStatus | Ping) => void,
): SpeakerChannel<PresenterCommand>
export function openSpeakerChannel(
  side: Side,
  id: string,
  onMessage: (said: never) => void,
): SpeakerChannel<PresentationStatus | Ping | PresenterCommand> {
  const channel = new BroadcastChannel(`whitewater-speaker-${id}`)
  channel.onmessage = ({ data }: MessageEvent<Envelope>) => {
    if (data.to !== side) onMessage(data.said as never)
  }
  return {
    send: (said) => channel.postMessage({ to: side, said }),
    close: () => channel.close(),
  }
}
