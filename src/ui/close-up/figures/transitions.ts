// Which arrow of Figure 4 a change in a server's status took, and what it reset.

import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { formatServerName } from '../../components/format.ts'
import { listFacts, listStatusChanges } from './figure.ts'

/** Where Figure 4 has a server. A pre-candidate is among the candidates (Thesis §9.6). */
export type Place = 'crashed' | 'follower' | 'candidate' | 'leader'

/** The arrows of Figure 4. */
export type Arrow = 'startsUp' | 'timesOut' | 'timesOutAgain' | 'wins' | 'yields' | 'stepsDown'

/** A server's move between two places, or its new election. */
export interface Transition {
  /** `undefined` for a server that has just been added. */
  readonly before: ServerStatusChange | undefined
  readonly after: ServerStatusChange
  /** Empty for a crash. A server that is a majority by itself takes two arrows at once. */
  readonly arrows: readonly Arrow[]
}

/** Returns where a server with a status is. */
export const getPlace = ({ state, role }: Pick<ServerStatusChange, 'state' | 'role'>): Place =>
  state === 'down' ? 'crashed' : role === 'pre-candidate' ? 'candidate' : role

const ARROWS: Readonly<Record<Place, Partial<Record<Place, readonly Arrow[]>>>> = {
  crashed: { follower: ['startsUp'] },
  follower: { candidate: ['timesOut'], leader: ['timesOut', 'wins'] },
  candidate: { follower: ['yields'], candidate: ['timesOutAgain'], leader: ['wins'] },
  leader: { follower: ['stepsDown'] },
}

/** Lists the transitions up to a moment, in order. */
export function listTransitions(moment: PlaybackMoment): Transition[] {
  const changes = listStatusChanges(moment)
  const latest: ServerStatusChange[] = []
  return changes.flatMap((after): Transition[] => {
    const before = latest[after.server]
    latest[after.server] = after
    if (before === undefined && after.event === changes[0]?.event) return []
    const [from, to] = [before === undefined ? 'crashed' : getPlace(before), getPlace(after)]
    if (from === to && (to !== 'candidate' || before?.state !== after.state)) return []
    // The election that follows a pre-vote completes the timeout that started it.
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
  const isByTheRules = listFacts(moment, ['BugTriggered'], event)[0]?.event !== event
  return [
    ...resets,
    ...(isByTheRules ? [t('nextIndex and matchIndex initialized')] : []),
    t('election timer stopped'),
  ]
}
