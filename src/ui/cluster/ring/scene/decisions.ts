// Chooses which decisions are drawn beside the servers that made them, and where.

import { dequal } from 'dequal'
import { isOccurrence } from '#analysis/goals/occurrences.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { ServerFact } from '#core/bugs/bugs.ts'
import { type Fact, isForcedTimeout } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { boxAround } from '../../scene/geometry.ts'
import { measureLabel } from '../../scene/LabelGlyph.tsx'
import type { PictureSubject, RestCaption } from '../../scene/subject.ts'
import { getTrack, pointOnPath } from '../layout/message-paths.ts'
import { isRoomy } from '../layout/ring-layout.ts'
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
/** How much opacity a new card would gain in a whole transition. */
const FADE_IN_SPEED = 2

interface Focus {
  readonly subject: PictureSubject
  readonly isAtRest: boolean
  /** The room that there would be without the statuses. The subject's first card takes it if it fits nowhere else. */
  readonly spaceOverStatuses: LabelSpace
}

/** A decision that deserves a card. */
interface ShownDecision {
  readonly fact: ServerFact
  readonly opacity: number
}

/** Places the cards of the decisions that matter most. A card never moves aside for another: it shrinks or goes. */
export function placeDecisions(
  moment: PlaybackMoment,
  recent: readonly RecentFact[],
  space: LabelSpace,
  focus: Focus,
): SceneDecision[] {
  const withoutCards = space.copy()
  const placed: SceneDecision[] = []
  let hasGrant = false
  for (const { fact, opacity } of chooseDecisions(moment, recent, focus)) {
    const { server } = fact
    if (placed.length === (isRoomy(space.layout) ? 3 : 2)) break
    // One grant stands for all.
    if (placed.some((other) => other.server === server) || (hasGrant && isGrant(fact))) continue
    const variants = listCards(fact)
    const offers = keepReplyClear(withoutCards, fact).find([server], variants, 'note')
    // The subject gets its longest form, even if that lies across links.
    if (focus.subject.isExclusive)
      offers.sort((a, b) => variants.indexOf(a.label) - variants.indexOf(b.label))
    const isNeeded = placed.length === 0 && (focus.subject.isExclusive || focus.subject.caption !== null)
    const card =
      offers.find(({ box }) => space.isFree(box)) ??
      (isNeeded ? focus.spaceOverStatuses.find([server], variants, 'note')[0] : undefined)
    if (card === undefined) continue
    space.take(card.box)
    hasGrant ||= isGrant(fact)
    placed.push({ ...card, server, opacity })
  }
  return placed
}

/**
 * Lists the decisions to draw, some more than once: at rest a vote that broke a rule, the subject's, and then the newest.
 * While the user is stepping, there are only the selected server's and the caption's.
 */
function chooseDecisions(
  moment: PlaybackMoment,
  recent: readonly RecentFact[],
  { subject, isAtRest }: Focus,
): ShownDecision[] {
  const { frame } = moment
  const { servers, exchange, isExclusive } = subject
  if (exchange !== null) {
    const answer = recent.find(({ fact, event }) => event === frame.eventCount - 1 && hasCard(fact))?.fact
    const isAsked = answer !== undefined && hasCard(answer) && answer.server === exchange.server
    return isAsked ? [{ fact: answer, opacity: 1 }] : []
  }
  const latest = listLatestDecisions(frame, recent, subject)
  const evidence = findEvidence(moment, subject).map((fact) => ({ fact, opacity: 1 }))
  if (evidence.length > 0) {
    const alike = latest.filter(({ fact }) => subject.evidence.some((claim) => isOccurrence(fact, claim)))
    return [...evidence, ...alike]
  }
  const own = latest.filter(({ fact }) => servers.includes(fact.server))
  if (subject.caption !== null) return [...own, ...listToldDecisions(recent, subject.caption)]
  const wrong =
    isAtRest && subject.messages.length === 0 ? latest.filter(({ fact }) => isWrongGrant(fact)) : []
  return [...wrong, ...own, ...(isExclusive ? [] : latest)]
}

/** Lists the decisions that a caption tells: a vote that broke a rule, and then the oldest, so that no card moves. */
function listToldDecisions(recent: readonly RecentFact[], { told }: RestCaption): ShownDecision[] {
  // The caption of a wrong vote may tell the bug instead.
  const isTold = ({ event, fact }: RecentFact) =>
    told.some((other) => other.event === event && (other.fact.kind === fact.kind || isWrongGrant(fact)))
  return recent
    .filter(isTold)
    .toReversed()
    .flatMap(({ fact, transition }) => (hasCard(fact) ? { fact, opacity: fadeIn(transition) } : []))
    .sort((a, b) => Number(isWrongGrant(b.fact)) - Number(isWrongGrant(a.fact)))
}

const fadeIn = (transition: number): number => Math.min(1, MIN_OPACITY + FADE_IN_SPEED * transition)

/** Finds the latest decision of each kind that the subject has as evidence. */
export const findEvidence = (
  { facts, factCount }: PlaybackMoment,
  { evidence }: PictureSubject,
): ServerFact[] =>
  evidence.flatMap((claim) => {
    const { fact } = facts.findLast(({ fact }, i) => i < factCount && isOccurrence(fact, claim)) ?? {}
    return fact !== undefined && hasCard(fact) ? [fact] : []
  })

/**
 * Lists each server's latest decision, the newest first, back to the last fault, command or election. One that another
 * server has just made is not repeated, unless it is the subject's or remarkable.
 */
function listLatestDecisions(
  frame: Frame,
  recent: readonly RecentFact[],
  subject: PictureSubject,
): ShownDecision[] {
  const decided = new Set<ServerId>()
  const decisions: ShownDecision[] = []
  for (const { item, opacity } of listCurrentFacts(recent, subject)) {
    const { fact } = item
    if (!hasCard(fact) || decided.has(fact.server)) continue
    if (isAnsweredTimeout(fact, decisions) || isLeftOut(item, recent, frame)) continue
    // Even if it gets no card, this decision hides the server's earlier ones.
    decided.add(fact.server)
    const mayRepeat = subject.servers.includes(fact.server) || isRemarkable(fact)
    if (!isOver(fact, frame) && (mayRepeat || !isRepeat(item, recent))) decisions.push({ fact, opacity })
  }
  return decisions
}

/** Lists the newest facts with the opacity of their cards, back to one that has faded or starts a new story. */
function listCurrentFacts(recent: readonly RecentFact[], { isExclusive }: PictureSubject) {
  const current: { item: RecentFact; opacity: number }[] = []
  let sinceVictoryMs = 0
  for (const item of recent) {
    const { fact, ageMs, transition } = item
    const opacity = Math.min(
      fadeIn(transition),
      isExclusive ? 1 : fadeOut(ageMs, MARK_DURATION_MS.decision),
      fadeOut(sinceVictoryMs, AFTER_VICTORY_MS),
    )
    if (opacity < MIN_OPACITY || startsNewStory(fact)) break
    if (fact.kind === 'BecameLeader') sinceVictoryMs = ageMs
    current.push({ item, opacity })
  }
  return current
}

/** Once the votes come in, it no longer matters that a forced timeout began the election. */
const isAnsweredTimeout = (fact: Fact & ServerFact, later: readonly ShownDecision[]): boolean =>
  isForcedTimeout(fact) && later.some((decision) => getRequester(decision.fact) === fact.server)

const hasCard = (fact: Fact): fact is Fact & ServerFact => 'rule' in fact && listCards(fact).length > 0

/** Returns the server whose request a decision answers, if it answers one. */
const getRequester = (fact: ServerFact): ServerId | null =>
  'candidate' in fact ? fact.candidate : fact.kind === 'AppendRefused' ? fact.leader : null

const startsNewStory = (fact: Fact): boolean =>
  (fact.kind === 'BecameCandidate' && fact.why === 'TimedOut') ||
  fact.kind === 'CommandAppended' ||
  fact.kind === 'ServerCrashed' ||
  fact.kind === 'Partitioned' ||
  fact.kind === 'Healed'

const isGrant = ({ kind }: Fact): boolean => kind === 'VoteGranted' || kind === 'PreVoteGranted'

/**
 * Whether a decision is not worth a card: a correct vote, if the voter steps down at the same moment, and a read under a
 * workload, where such cards would flicker.
 */
function isLeftOut(
  { fact, event, ageMs }: RecentFact,
  recent: readonly RecentFact[],
  { settings }: Frame,
): boolean {
  if (fact.kind === 'ReadAnswered') return settings.clientRate > 0
  if (fact.kind !== 'VoteGranted' && fact.kind !== 'VoteRefused') return false
  if (isWrongGrant(fact)) return false
  return recent.some(
    (other) =>
      other.event === event &&
      other.ageMs === ageMs &&
      other.fact.kind === 'TermAdopted' &&
      other.fact.role === 'leader',
  )
}

/** Whether a vote broke a rule. A trace shows that only by the logs. */
const isWrongGrant = (fact: Fact): boolean =>
  fact.kind === 'VoteGranted' &&
  (fact.broke !== undefined || (fact.logs !== undefined && isBehind(fact.logs)))

/** Whether Raft would not have done this by itself, so that every instance deserves a card. */
const isRemarkable = (fact: Fact): boolean => isWrongGrant(fact) || isForcedTimeout(fact)

/** Whether the stale leader that a server refused has stepped down since. */
const isOver = (fact: Fact, { servers }: Frame): boolean =>
  fact.kind === 'AppendRefused' && servers[fact.leader - 1]?.role !== 'leader'

/** Whether another server showed the same card shortly before. The answer holds for as long as the card would last. */
function isRepeat(item: RecentFact, recent: readonly RecentFact[]): boolean {
  const [card] = listCards(item.fact)
  const maxAgeMs = item.ageMs + MARK_DURATION_MS.crown - MARK_DURATION_MS.decision
  for (const { fact, ageMs } of recent.slice(recent.indexOf(item) + 1)) {
    if (ageMs > maxAgeMs || startsNewStory(fact) || item.fact.kind === 'TermAdopted') return false
    if (dequal(listCards(fact)[0], card)) return getServer(fact) !== getServer(item.fact)
  }
  return false
}

const getServer = (fact: Fact) => ('rule' in fact ? fact.server : null)

/** Returns a copy of the space in which the start of the way of a decision's reply is taken. */
function keepReplyClear(space: LabelSpace, fact: ServerFact): LabelSpace {
  const to = getRequester(fact)
  if (to === null) return space
  // The shortest form of a reply is its mark alone.
  const size = measureLabel({ text: '', tone: 'granted', fontSize: space.layout.fontSize })
  const track = getTrack(space.layout, { from: fact.server, to, crowned: [] }, size)
  const copy = space.copy()
  copy.take(boxAround(pointOnPath(track.path, track.first), size))
  return copy
}
