// Turns the recorded changes of the servers' status (role, term, up or down) into transitions of Figure 4, the Raft
// paper's state diagram: which arrows a server took, and which of its variables and timers changed as a result.

import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { formatServerName } from '../../../components/format.ts'
import { listFacts } from './figure.ts'

/** Where the figure draws a server: in a role's box, or among the crashed servers. */
export type Place = 'crashed' | 'follower' | 'candidate' | 'leader'

/** The arrows of Figure 4. `yields` goes from candidate to follower, and `stepsDown` from leader to follower. */
export type Arrow = 'startsUp' | 'timesOut' | 'timesOutAgain' | 'wins' | 'yields' | 'stepsDown'

/** A server's move between two places, or a candidate's start of another election. */
export interface Transition {
  /** `undefined` for a server that has just been added. */
  readonly before: ServerStatusChange | undefined
  readonly after: ServerStatusChange
  /** Empty for a crash. A server that is a majority by itself takes two arrows at once. */
  readonly arrows: readonly Arrow[]
}

/** Returns the place of a server with a given status. A pre-candidate (Thesis §9.6) is among the candidates. */
export function getPlace({ state, role }: Pick<ServerStatusChange, 'state' | 'role'>): Place {
  if (state === 'down') return 'crashed'
  return role === 'pre-candidate' ? 'candidate' : role
}

/** The arrows that lead from one place (the outer key) to another (the inner key). */
const ARROWS: Readonly<Record<Place, Partial<Record<Place, readonly Arrow[]>>>> = {
  crashed: { follower: ['startsUp'] },
  follower: { candidate: ['timesOut'], leader: ['timesOut', 'wins'] },
  candidate: { follower: ['yields'], candidate: ['timesOutAgain'], leader: ['wins'] },
  leader: { follower: ['stepsDown'] },
}

/** Lists the transitions up to a moment, in order. */
export function listTransitions(moment: PlaybackMoment): Transition[] {
  const changes = moment.statusChanges
  const statusByServer: ServerStatusChange[] = []
  return changes.flatMap((after): Transition[] => {
    const before = statusByServer[after.server]
    statusByServer[after.server] = after
    const isInitialStatus = before === undefined && after.event === changes[0]?.event
    if (isInitialStatus) return []
    // A server that is added later starts up like one that restarts.
    const from = before === undefined ? 'crashed' : getPlace(before)
    const to = getPlace(after)
    // Only candidates have an arrow back to their own box. Pausing or resuming a candidate does not take it.
    const canBeNewElection = to === 'candidate' && before?.state === after.state
    if (from === to && !canBeNewElection) return []
    // Going from a pre-vote to the real election is part of the first timeout, not a second one.
    const completesTimeout = before?.role === 'pre-candidate' && after.role === 'candidate'
    return [{ before, after, arrows: completesTimeout ? ['timesOut'] : (ARROWS[from][to] ?? []) }]
  })
}

/** Lists what a transition did to its server's variables and timer, as in `currentTerm 1 → 2`. */
export function listResets(moment: PlaybackMoment, { before, after, arrows }: Transition): string[] {
  const { term, votedFor, resetsTimer, event, role } = after
  if (after.state === 'down') return []
  const resets: string[] = []
  if (arrows.includes('startsUp')) resets.push(t('currentTerm, votedFor and log read from disk'))
  else if (before !== undefined && term !== before.term) {
    resets.push(`currentTerm ${displayTerm(before.term)} → ${displayTerm(term)}`)
    if (votedFor === null) resets.push(t('votedFor cleared'))
    else if (votedFor !== undefined) resets.push(`votedFor ← ${formatServerName(votedFor)}`)
  }
  if (resetsTimer) resets.push(t('election timer reset'))
  if (role !== 'leader') return resets
  // If a deliberate bug took effect in this event, the leader may not have initialized its indexes as Figure 2 says.
  const wasBugTriggered = listFacts(moment, ['BugTriggered'], event)[0]?.event === event
  return [
    ...resets,
    ...(wasBugTriggered ? [] : [t('nextIndex and matchIndex initialized')]),
    t('election timer stopped'),
  ]
}
