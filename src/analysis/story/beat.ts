import { INNER_STAGES, type InnerStage, type Stage } from '#core/scenario/stages.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { Cursor } from './cursor.ts'
import type { Repair } from './repair-tracker.ts'
import type { Category } from './topics.ts'

/**
 * How much of a story is told. Each level includes those before it.
 * - `outline`: what was done to the cluster, and how each episode ended.
 * - `main`: also the stages of what is new. Auto speed tells this much.
 * - `detail`: every stage, as for stepping and replays.
 */
export type Level = 'outline' | 'main' | 'detail'

/** How a run is divided into beats. */
export interface StoryOptions {
  /**
   * The smallest thing to tell. With `event`, nothing but repetition is left out, because a lesson's author has chosen
   * what happens, and in someone else's implementation anything may matter.
   */
  readonly unit: 'stage' | 'event'
  /** The server to follow wherever there is a choice. */
  readonly selected: number | null
}

/** What a beat is about. An event yields one for each thing that can be told of it. */
export interface BeatContent extends Category {
  /** Never empty. A stage's main fact comes first. If sending an entry recorded none, this is the entry's append. */
  readonly facts: readonly FactRecord[]
  /** The requests of a `send` or `resend` stage. */
  readonly messages?: readonly MessageRecord[] | undefined
  /** The entries that a command's stage is about. */
  readonly entries?: EntryRange | undefined
  /** The repair that a repair's stage belongs to. */
  readonly repair?: Readonly<Repair>
  /** Set if it is how an episode ends, although beats of its topic usually are not. */
  readonly isOutcome?: true
  /** For the first campaign after an election that nobody has won, that election's term. */
  readonly failedTerm?: number
  /** Set if more of the event follows. */
  readonly endsAfter?: InnerStage | undefined
}

/** One thing to tell, with one caption. It can cover similar events of one round, such as four votes. */
export interface Beat extends BeatContent {
  /** The briefest telling that includes it. */
  readonly level: Level
  /** Set if it stands in for several beats, which the `detail` level tells one by one instead. */
  readonly isSummary?: true
  /**
   * Set if playback need not stop for it, because more such outcomes are on their way. Its caption appears only if the
   * previous one has been read, and is otherwise part of a later one.
   */
  readonly canWait?: true | undefined
  /** The outcomes of commands whose captions this one has cut short, and so repeats. */
  readonly recap?: readonly FactRecord[]
  /** The index of its first event, and that event's time in µs. */
  readonly event: number
  readonly at: number
  /** The position just after each of its events, in order. */
  readonly changes: readonly Cursor[]
  /** The last of `changes`. The caption appears only there, so it never changes or describes what is still to come. */
  readonly position: Cursor
  /** Where stepping stops: at `position`, or once the messages are under way or have arrived. */
  readonly rest: Cursor
  /** When all significant messages have arrived, in µs, or `null` if another beat comes first. */
  readonly quietAt: number | null
}

/** Some consecutive entries of a leader's log. */
export interface EntryRange {
  readonly leader: number
  readonly first: number
  readonly last: number
}

/** What the story knows when it chooses a beat's level. */
export interface Hindsight {
  /** The latest beat of the `main` level. */
  readonly previous: Beat | undefined
  /** The shortest time that a message takes, in µs. */
  readonly latencyMin: number
  /** The time that a round of messages takes to cross the network, in µs. */
  readonly roundMicros: number
  /** Lists the beats that follow within a number of rounds, or else within the look ahead. They have no level yet. */
  listAhead(rounds?: number): readonly Beat[]
}

/** Chooses which beats of one kind Auto speed tells. It remembers what it was given, so beats must come in order. */
export interface BeatPicker {
  /** Reads the next beat. Returns it, a summary to tell in its place, or `null` to leave it out of the `main` level. */
  pick(beat: Beat, hindsight: Hindsight): Beat | null
}

/** Whether a telling at `level` includes a beat. */
export function isToldAt(level: Level, beat: Beat): boolean {
  if (level === 'detail') return !beat.isSummary
  return beat.level === level || beat.level === 'outline'
}

/** Returns the content that shows a fact as a stage. */
export const toStage = (stage: Stage, record: FactRecord, content: Partial<BeatContent>): BeatContent => ({
  topic: 'stage',
  kind: record.fact.kind,
  stage,
  facts: [record],
  endsAfter: stage === 'stepDown' ? 'roleChange' : INNER_STAGES.find((inner) => inner === stage),
  ...content,
})

/** Returns one beat that covers two, at the position of the later. A vote joined with a refusal is told as a vote. */
export const joinBeats = (earlier: Beat, later: Beat): Beat => ({
  ...earlier,
  ...(later.reason === undefined && { topic: later.topic, kind: later.kind, reason: undefined }),
  ...(later.isOutcome && { isOutcome: true }),
  facts: [...earlier.facts, ...later.facts],
  changes: [...earlier.changes, ...later.changes],
  position: later.position,
  rest: later.rest,
  quietAt: later.quietAt,
  canWait: later.canWait,
})
