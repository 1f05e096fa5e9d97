import type { Claim } from '#content/narration/facts/claim.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { FactSubject } from '../caption-subject.ts'

/** Returns the sentences about one kind of beat, headline first, or `null` for an unusual case that they do not fit. */
export type Describer = (subject: FactSubject, moment: PlaybackMoment) => readonly Claim[] | null

/** The describers of some stages. */
export type Describers = Readonly<Partial<Record<Stage, Describer>>>
