import type { Topic } from '#analysis/story/topics.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { FactSubject } from '../subject/caption-subject.ts'

/** Returns the sentences about one kind of beat, headline first, or `null` for an unusual case that they do not fit. */
type Describer = (subject: FactSubject, moment: PlaybackMoment) => readonly Claim[] | null

/** The describers of one kind of episode. */
export interface Describers {
  readonly stages: Readonly<Partial<Record<Stage, Describer>>>
  /** For beats without a stage, such as the summaries of Auto speed. */
  readonly topics?: Readonly<Partial<Record<Topic, Describer>>>
}
