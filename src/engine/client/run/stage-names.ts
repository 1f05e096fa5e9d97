// Names the beat that a link or a saved view opens on. Links contain these names, so they are stable.
// A name is a `StepStage`, with a prefix for the telling that shows it:
// - `store`: stepping, which follows the selected server.
// - `S2/store` and `any/store`: stepping that followed S2, or the story's own choice, before the selection changed.
// - `main/store`: Auto speed, where the stage may be part of a summary.

import type { Level } from '#analysis/story/beat.ts'
import { comparePositions } from '#analysis/story/position.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { findStageRest, getStepStage } from '../schedule/stage-rests.ts'
import type { PlaybackMoment } from './moment.ts'
import { findSelectedServer, type RunState } from './state.ts'

/** Names the whole of an event that would open at its first stage without a name. See `isAtUsersAppend`. */
export const WHOLE_EVENT = 'main/whole'

/** Whether the user has just given a leader a command. A paused run then loads with the entry appended, but not sent. */
export const isAtUsersAppend = ({ lastEvent, lastEventAt }: Frame, now: number): boolean =>
  now === lastEventAt &&
  lastEvent?.trigger?.kind === 'Act' &&
  lastEvent.facts.some(({ kind }) => kind === 'CommandAppended')

/** Names the beat that a moment shows, for `Player.seek`. Returns `undefined` if the position says enough. */
export function nameShownStage(moment: PlaybackMoment, state: RunState): string | undefined {
  const stage = findShownStage(moment, state.stepping)
  if (stage === undefined) return isAtUsersAppend(moment.frame, moment.now) ? WHOLE_EVENT : undefined
  const { level, selected: followed } = moment.schedule.telling
  if (level === 'main') return `main/${stage}`
  if (followed === findSelectedServer(state)) return stage
  return followed === null ? `any/${stage}` : `S${followed}/${stage}`
}

function findShownStage(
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
  return rest !== null && comparePositions(rest, position) === 0 ? stage : undefined
}

/**
 * Splits a name into its stage, which may be unknown, and its telling. `followed` is the server that stepping follows,
 * `null` to let the story choose, or absent for the selected one.
 */
export function parseStageName(name: string): { stage: string; level: Level; followed?: number | null } {
  const [, prefix, stage = name] = /^(main|any|S\d)\/(.*)/.exec(name) ?? []
  if (prefix === undefined) return { stage, level: 'detail' }
  if (prefix === 'main') return { stage, level: 'main' }
  return { stage, level: 'detail', followed: prefix === 'any' ? null : Number(prefix.slice(1)) }
}
