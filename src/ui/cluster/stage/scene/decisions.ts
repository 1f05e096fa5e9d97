// Chooses which decisions are drawn beside the servers that made them, and where.

import { dequal } from 'dequal'
import type { ServerId } from '#core/base/ids.ts'
import type { ServerFact } from '#core/bugs/bugs.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { boxAround } from '../layout/glyph-metrics.ts'
import { getTrack, pointOnPath } from '../layout/message-paths.ts'
import { isRoomy } from '../layout/stage-layout.ts'
import { isBehind, listCards } from './decision-cards.ts'
import type { LabelSpace, PlacedLabel } from './label-space.ts'
import { fadeOut, MARK_DURATION_MS, type RecentFact } from './recent-facts.ts'

/** A server's latest decision, on a card beside it. */
export interface SceneDecision extends PlacedLabel {
  readonly server: ServerId
  readonly opacity: number
}

/** How long the cards of an election outlast the arrival of the crown, in milliseconds of viewing time. */
const AFTER_VICTORY_MS = 1500
/** A card fades in from this opacity and out to it. A fainter one would be a smudge if playback paused on it. */
const MIN_OPACITY = 0.3

/**
 * Places the servers' latest decisions, the newest first. One grant stands for all, and a decision that another
 * server has just made is not repeated. A card never moves aside for a newer one: it shrinks or goes.
 */
export function placeDecisions(
  frame: Frame,
  recent: readonly RecentFact[],
  space: LabelSpace,
  selected: number | null,
): SceneDecision[] {
  const withoutCards = space.copy()
  const decided = new Set<ServerId>()
  const placed: SceneDecision[] = []
  let sinceVictoryMs = 0
  for (const item of recent) {
    const { fact, ageMs, transition } = item
    const opacity = Math.min(
      fadeOut(ageMs, MARK_DURATION_MS.decision),
      fadeOut(sinceVictoryMs, AFTER_VICTORY_MS),
    )
    if (opacity < MIN_OPACITY || startsNewSubject(fact) || placed.length === (isRoomy(space.layout) ? 3 : 2))
      break
    if (fact.kind === 'BecameLeader') sinceVictoryMs = ageMs
    const cards = listCards(fact, null)
    if (!('rule' in fact) || cards.length === 0 || decided.has(fact.server)) continue
    if (isLeftOut(item, recent, frame)) continue
    const { server } = fact
    decided.add(server)
    const isAnotherGrant = isGrant(fact) && placed.some(({ label }) => label.color === 'granted')
    if (isAnotherGrant || isOver(fact, frame) || (server !== selected && isRepeat(item, recent))) continue
    const card = keepReplyClear(withoutCards, fact)
      .find([server], cards, 'note')
      .find(({ box }) => space.isFree(box))
    if (card === undefined) continue
    space.take(card.box)
    placed.push({ ...card, server, opacity: Math.min(MIN_OPACITY + 2 * transition, opacity) })
  }
  return placed
}

const startsNewSubject = (fact: Fact): boolean =>
  (fact.kind === 'BecameCandidate' && fact.why === 'TimedOut') ||
  fact.kind === 'CommandAppended' ||
  fact.kind === 'ServerCrashed' ||
  fact.kind === 'Partitioned' ||
  fact.kind === 'Healed'

const isGrant = ({ kind }: Fact): boolean => kind === 'VoteGranted' || kind === 'PreVoteGranted'

/**
 * Whether a decision is not worth a card: a correct vote, if the same request made the voter step down, and a read under a
 * workload, where such cards would flicker.
 */
function isLeftOut({ fact, event }: RecentFact, recent: readonly RecentFact[], { settings }: Frame): boolean {
  if (fact.kind === 'ReadAnswered') return settings.clientRate > 0
  if (fact.kind !== 'VoteGranted' && fact.kind !== 'VoteRefused') return false
  if (fact.kind === 'VoteGranted' && isWrongGrant(fact)) return false
  return recent.some(
    (other) => other.event === event && other.fact.kind === 'TermAdopted' && other.fact.role === 'leader',
  )
}

/** Whether a vote broke a rule. A trace shows that only by the logs. */
const isWrongGrant = ({ broke, logs }: Extract<Fact, { kind: 'VoteGranted' }>): boolean =>
  broke !== undefined || (logs !== undefined && isBehind(logs))

/** Whether the stale leader that a server refused has stepped down since. */
const isOver = (fact: Fact, { servers }: Frame): boolean =>
  fact.kind === 'AppendRefused' && servers[fact.leader - 1]?.role !== 'leader'

/** Whether another server showed the same card shortly before. The answer holds for as long as the card would last. */
function isRepeat(item: RecentFact, recent: readonly RecentFact[]): boolean {
  const [card] = listCards(item.fact, null)
  const maxAgeMs = item.ageMs + MARK_DURATION_MS.crown - MARK_DURATION_MS.decision
  for (const { fact, ageMs } of recent.slice(recent.indexOf(item) + 1)) {
    if (ageMs > maxAgeMs || startsNewSubject(fact) || item.fact.kind === 'TermAdopted') return false
    if (dequal(listCards(fact, null)[0], card)) return getServer(fact) !== getServer(item.fact)
  }
  return false
}

const getServer = (fact: Fact) => ('rule' in fact ? fact.server : null)

/** Returns a copy of the space in which the start of the way of a decision's reply is taken. */
function keepReplyClear(space: LabelSpace, fact: ServerFact): LabelSpace {
  const to = 'candidate' in fact ? fact.candidate : fact.kind === 'AppendRefused' ? fact.leader : null
  if (to === null) return space
  const size = { width: 1.7 * space.layout.fontSize, height: 1.7 * space.layout.fontSize }
  const track = getTrack(space.layout, { from: fact.server, to, crowned: [] }, size)
  const copy = space.copy()
  copy.take(boxAround(pointOnPath(track.path, track.first), size))
  return copy
}
