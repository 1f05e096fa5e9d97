// Names the beat that a link or a saved view opens on. A name is a `StepStage`, as stepping shows it, or the same
// after `main/`, as Auto speed shows it, which may be in a summary. Links contain these names, so they are stable.

import type { Level } from '#analysis/story/beat.ts'
import { comparePositions } from '#analysis/story/position.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { findStageRest, getStepStage } from '../schedule/stage-rests.ts'
import type { PlaybackMoment } from './moment.ts'
import type { RunState } from './state.ts'

const MAIN_LEVEL_PREFIX = 'main/'

/** Names the whole of an event that would open at its first stage without a name. See `isAtUsersAppend`. */
export const WHOLE_EVENT = 'main/whole'

/** Whether the user has just given a leader a command. A paused run then loads with the entry appended, but not sent. */
export const isAtUsersAppend = ({ lastEvent, lastEventAt }: Frame, now: number): boolean =>
  now === lastEventAt &&
  lastEvent?.trigger?.kind === 'Act' &&
  lastEvent.facts.some(({ kind }) => kind === 'CommandAppended')

/** Names the beat that a moment shows, for `Player.seek`. Returns `undefined` if the position says enough. */
export const nameShownStage = (moment: PlaybackMoment, stepping: RunState['stepping']): string | undefined =>
  nameBeat(moment, stepping) ?? (isAtUsersAppend(moment.frame, moment.now) ? WHOLE_EVENT : undefined)

function nameBeat(
  { position, frame, schedule, beatsInView: [beat] }: PlaybackMoment,
  stepping: RunState['stepping'],
): string | undefined {
  if (schedule.telling.unit === 'event') return undefined
  if (stepping === 'stuck' || stepping === 'heartbeats') return stepping
  const isMain = schedule.telling.level === 'main'
  // Between two events, a seek shows the beats of Auto speed anyway.
  if (beat === undefined || (isMain && position.at !== frame.lastEventAt)) return undefined
  const stage = getStepStage(beat)
  const rest = findStageRest(schedule, position, stage)
  if (rest === null || comparePositions(rest, position) !== 0) return undefined
  return isMain ? MAIN_LEVEL_PREFIX + stage : stage
}

/** Splits a name into the stage and the level that tells it. The stage may be unknown. */
export function parseStageName(name: string): { stage: string; level: Level } {
  return name.startsWith(MAIN_LEVEL_PREFIX)
    ? { stage: name.slice(MAIN_LEVEL_PREFIX.length), level: 'main' }
    : { stage: name, level: 'detail' }
}
