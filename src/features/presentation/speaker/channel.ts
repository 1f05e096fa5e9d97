import type { Scenario } from '../../../core/scenario/scenario.ts'
import type { Step } from '../../../engine/client/run/edits.ts'
import type { Position } from '../../../engine/protocol/protocol.ts'
import type { CommandId } from '../../../services/commands/command.ts'

/** What the speaker's window needs to know of the hall's. */
export interface Shown {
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
export type Call = 'who is there?'

/** What the speaker wants the hall to do. */
export type Wish =
  | { readonly kind: 'hello' }
  | { readonly kind: 'command'; readonly id: CommandId }
  | { readonly kind: 'stop'; readonly stop: number }
  /** What the speaker did to the cluster in their own window. */
  | { readonly kind: 'edit'; readonly step: Step }

type Side = 'hall' | 'speaker'
type Said =
  { readonly to: 'hall'; readonly said: Wish } | { readonly to: 'speaker'; readonly said: Shown | Call }

export interface Line<Out> {
  tell(said: Out): void
  close(): void
}

/** A line between a hall and its speaker, which are two windows of one browser. */
export function lineTo(side: 'speaker', id: string, hear: (wish: Wish) => void): Line<Shown | Call>
export function lineTo(side: 'hall', id: string, hear: (shown: Shown | Call) => void): Line<Wish>
export function lineTo(side: Side, id: string, hear: (said: never) => void): Line<Shown | Call | Wish> {
  const channel = new BroadcastChannel(`whitewater-speaker-${id}`)
  channel.onmessage = ({ data }: MessageEvent<Said>) => {
    if (data.to !== side) hear(data.said as never)
  }
  return {
    tell: (said) => channel.postMessage({ to: side, said }),
    close: () => channel.close(),
  }
}
