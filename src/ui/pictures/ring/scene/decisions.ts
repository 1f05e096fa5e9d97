import { dequal } from 'dequal'
import { isOccurrence } from '#analysis/goals/occurrences.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { ServerFact } from '#core/bugs/bugs.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { type Fact, isForcedTimeout } from '#core/simulation/model/facts.ts'
import { isStageCurrent, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { TimedBeat } from '#engine/client/schedule/telling.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isGrant, isRefusal, listNamedBallots } from '../../common/ballots.ts'
import { boxAround, lerp } from '../../common/geometry.ts'
import { measureLabel } from '../../common/LabelGlyph.tsx'
import type { PictureSubject } from '../../common/subject.ts'
import { getTrack, pointOnPath } from '../layout/message-paths.ts'
import { isRoomy } from '../layout/ring-layout.ts'
import { isBehind, listCards, listFollowingCards, listStageCards } from './decision-cards.ts'
import type { Label } from './label.ts'
import type { LabelSpace, PlacedLabel } from './label-space.ts'
import { fadeOut, MARK_DURATION_MS, type RecentFact } from './recent-facts.ts'

/** A server's latest decision, on a card beside it. */
export interface SceneDecision extends PlacedLabel {
  readonly server: ServerId
  readonly opacity: number
}

/** How long the cards of an election stay after a server has won it. */
const AFTER_VICTORY_MS = 1500
/** A card fades in from this opacity and out to it. A fainter one would be a smudge if playback paused on it. */
const MIN_OPACITY = 0.3
/** At a speed of 1, fading in from an opacity of 0 would take the whole animation of the card's event. */
const FADE_IN_SPEED = 2
/** The most cards at once, on a large ring and on a small one. */
const MAX_CARDS = { roomy: 3, cramped: 2 } as const

interface CardOptions {
  readonly subject: PictureSubject
  /** The beat that the picture is about, if any. */
  readonly beat: TimedBeat | null
  /** Whether playback has stopped at a lesson's step, or at a rest. */
  readonly isAtRest: boolean
  /**
   * The space that would be free without the servers' status labels. If the subject's first card fits nowhere
   * else, it goes there and replaces a status.
   */
  readonly spaceOverStatuses: LabelSpace
}

/** A decision that deserves a card. */
interface ShownDecision {
  readonly fact: ServerFact
  readonly opacity: number
  /** The forms of its card, from the longest to the shortest, unless they are the fact's usual ones. */
  readonly cards?: readonly Label[]
}

/**
 * Places the cards of the decisions that matter most, and reserves their boxes in `space`. Only a few cards fit, so the
 * subject comes first.
 *
 * A card comes in several lengths, and each length gets its best spot as if there were no other cards. If an
 * earlier card is in that spot, another length is tried, or the card is left out. So no card moves aside for another.
 * @param recent The recent facts, newest first.
 */
export function placeDecisions(
  moment: PlaybackMoment,
  recent: readonly RecentFact[],
  space: LabelSpace,
  options: CardOptions,
): SceneDecision[] {
  const { subject, beat } = options
  const ballots = listNamedBallots(beat).map(({ fact }) => fact)
  // As a last resort, a card lies on a reply's track.
  const findOverStatuses = (server: ServerId, cards: readonly Label[]) =>
    (['track', 'start'] as const).flatMap((extent) =>
      keepRepliesClear(options.spaceOverStatuses, ballots, extent).find([server], cards, 'note'),
    )[0]
  const maxCards = isRoomy(space.layout) ? MAX_CARDS.roomy : MAX_CARDS.cramped
  const spaceWithoutCards = keepRepliesClear(space, ballots, 'track')
  const placed: SceneDecision[] = []
  // Granted votes look alike, so one card is enough for all of them. Where there are stages, that goes for refusals too.
  const isAlike = (fact: Fact) =>
    moment.schedule.telling.unit === 'stage' ? 'candidate' in fact : isGrant(fact)
  let hasBallot = false
  for (const { fact, opacity, cards: longestFirst = listCards(fact) } of chooseDecisions(
    moment,
    recent,
    options,
  )) {
    const { server } = fact
    if (placed.length === maxCards) break
    if (placed.some((other) => other.server === server)) continue
    if (hasBallot && isAlike(fact)) continue
    const searchSpace = keepRepliesClear(spaceWithoutCards, [fact], 'start')
    const placements = searchSpace.find([server], longestFirst, 'note')
    // A subject that a lesson's author chose gets the longest card, even in a worse spot.
    if (subject.isChosenByLesson)
      placements.sort((a, b) => longestFirst.indexOf(a.label) - longestFirst.indexOf(b.label))
    const mayCoverStatus =
      placed.length === 0 && (subject.isChosenByLesson || isUserStepping(subject) || moment.request !== null)
    const card =
      placements.find(({ box }) => space.isFree(box)) ??
      (mayCoverStatus ? findOverStatuses(server, longestFirst) : undefined)
    if (card === undefined) continue
    space.take(card.box)
    hasBallot ||= isAlike(fact)
    placed.push({ ...card, server, opacity })
  }
  return placed
}

/** A subject has a caption only while the user steps through the run. */
const isUserStepping = ({ caption }: PictureSubject): boolean => caption !== null

/** What the cards are there to explain. */
type CardPurpose =
  /** A lesson has asked what this server does with a message. */
  | { readonly kind: 'answer'; readonly server: ServerId }
  /** A stage has cards of its own. */
  | { readonly kind: 'stage'; readonly decisions: ShownDecision[] }
  /** A server handles a message in stages, and all that matters is why it obeys. */
  | { readonly kind: 'request' }
  /** A lesson's step asserts that, say, a vote was refused. */
  | { readonly kind: 'evidence'; readonly facts: readonly ServerFact[] }
  /** The caption names some ballots, or the user is stepping. */
  | { readonly kind: 'caption'; readonly facts: readonly FactRecord[] }
  | { readonly kind: 'overview' }

function choosePurpose(moment: PlaybackMoment, subject: PictureSubject, beat: TimedBeat | null): CardPurpose {
  const { exchange, caption } = subject
  if (exchange !== null) return { kind: 'answer', server: exchange.server }
  if (moment.request !== null) return { kind: 'request' }
  const stage = moment.stages.find(isStageCurrent)
  const decisions = (stage?.facts ?? []).flatMap(({ fact }) => {
    const cards = listStageCards(stage?.kind, fact)
    return 'rule' in fact && cards.length > 0 ? { fact, cards, opacity: 1 } : []
  })
  // The card of the last vote would draw the eye away from the tallies.
  const isAboutTallies = stage?.kind === 'outcome' && !subject.isChosenByLesson
  if (decisions.length > 0 || isAboutTallies) return { kind: 'stage', decisions }
  const facts = findEvidence(moment, subject)
  if (facts.length > 0) return { kind: 'evidence', facts }
  const ballots = listNamedBallots(beat)
  if (ballots.length > 0) return { kind: 'caption', facts: ballots }
  return caption === null ? { kind: 'overview' } : { kind: 'caption', facts: caption.facts }
}

/** Lists the decisions to draw, the most important first. A decision may be listed more than once. */
function chooseDecisions(
  moment: PlaybackMoment,
  recent: readonly RecentFact[],
  { subject, beat, isAtRest }: CardOptions,
): ShownDecision[] {
  const purpose = choosePurpose(moment, subject, beat)
  const ofLastEvent = recent.filter(({ event }) => event === moment.frame.eventCount - 1)
  const latest = listLatestDecisions(moment.frame, recent, subject)
  const bySubjectServers = latest.filter(({ fact }) => subject.servers.includes(fact.server))
  switch (purpose.kind) {
    case 'answer': {
      const answer = ofLastEvent.map(({ fact }) => fact).find(hasCard)
      return answer?.server === purpose.server ? [{ fact: answer, opacity: 1 }] : []
    }
    case 'request':
      return (isAboutTerm(moment, subject) ? ofLastEvent : []).flatMap(({ fact, transition }) =>
        fact.kind === 'TermAdopted'
          ? {
              fact,
              opacity: fadeIn(transition),
              cards: fact.role === 'leader' ? listCards(fact) : listFollowingCards(fact),
            }
          : [],
      )
    case 'stage':
      return purpose.decisions
    case 'evidence':
      return [
        ...purpose.facts.map((fact) => ({ fact, opacity: 1 })),
        ...latest.filter(({ fact }) => subject.evidence.some((occurrence) => isOccurrence(fact, occurrence))),
      ]
    case 'caption':
      return [...bySubjectServers, ...listCaptionDecisions(recent, purpose.facts)]
    case 'overview': {
      const showsWrongGrantsFirst = isAtRest && subject.messages.length === 0
      const wrongGrants = showsWrongGrantsFirst ? latest.filter(({ fact }) => isWrongGrant(fact)) : []
      const others = latest.filter(
        ({ fact }) => !(beat?.topic === 'newLeader' && isRefusal(fact)) && !isPassedOver(fact, moment),
      )
      return [...wrongGrants, ...bySubjectServers, ...(subject.isChosenByLesson ? [] : others)]
    }
  }
}

/** Whether a decision gets no caption because a click is waiting. */
const isPassedOver = (fact: Fact, { schedule, beatsInView }: PlaybackMoment): boolean =>
  schedule.telling.outlined !== undefined &&
  !beatsInView.some(({ facts }) => facts.some((record) => dequal(record.fact, fact)))

/** Whether the part of a request's handling that is on screen includes the adoption of its term. */
function isAboutTerm({ position, stages }: PlaybackMoment, { caption }: PictureSubject): boolean {
  if (position.stage === 'request' || position.stage === 'roleChange') return true
  const isUntold = caption?.facts.every(({ fact }) => fact.kind !== 'TermAdopted')
  return !isUntold && (stages[0]?.kind === 'newTerm' || !stages.some(isStageCurrent))
}

/**
 * Lists the decisions that a caption describes. A vote that broke a rule comes first. The others go from
 * oldest to newest, so that a new card does not displace one that is already shown.
 */
function listCaptionDecisions(
  recent: readonly RecentFact[],
  captionFacts: readonly FactRecord[],
): ShownDecision[] {
  // A caption may describe a bug instead of the wrong vote that it caused, so for such a vote it is enough
  // that the caption describes the same event.
  const isDescribed = ({ event, fact }: RecentFact) =>
    captionFacts.some(
      (record) => record.event === event && (record.fact.kind === fact.kind || isWrongGrant(fact)),
    )
  return recent
    .filter(isDescribed)
    .toReversed()
    .flatMap(({ fact, transition }) => (hasCard(fact) ? { fact, opacity: fadeIn(transition) } : []))
    .sort((a, b) => Number(isWrongGrant(b.fact)) - Number(isWrongGrant(a.fact)))
}

/** Returns a new card's opacity. */
const fadeIn = (transition: number): number => Math.min(1, MIN_OPACITY + FADE_IN_SPEED * transition)

/** For each kind of decision that a lesson says has happened (its `evidence`), finds the latest one so far. */
export const findEvidence = ({ facts, frame }: PlaybackMoment, { evidence }: PictureSubject): ServerFact[] =>
  evidence.flatMap((occurrence) => {
    const { fact } = facts.findLast(({ fact }) => isOccurrence(fact, occurrence)) ?? {}
    return fact !== undefined && hasCard(fact) && !namesFormerVote(fact, frame) ? [fact] : []
  })

/**
 * Lists each server's latest decision, newest first. A card that another server has just shown is not
 * repeated, unless this server is part of the subject or the decision is abnormal.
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
    if (isAnsweredTimeout(fact, decisions) || isNotWorthCard(item, recent, frame)) continue
    // Even if it gets no card, this decision hides the server's earlier ones.
    decided.add(fact.server)
    const mayRepeat = subject.servers.includes(fact.server) || isAbnormal(fact)
    if (!isRefusalOutdated(fact, frame) && (mayRepeat || !isRepeat(item, recent)))
      decisions.push({ fact, opacity })
  }
  return decisions
}

/**
 * Lists facts with the opacity of their cards, newest first. Stops before the first fact that has faded or
 * that clears earlier cards.
 */
function listCurrentFacts(recent: readonly RecentFact[], { isChosenByLesson }: PictureSubject) {
  const current: { item: RecentFact; opacity: number }[] = []
  // The loop goes back in time. Once it has passed an election victory, all older cards fade with that victory's
  // age. Until then the age is 0, for which `fadeOut` returns full opacity.
  let victoryAgeMs = 0
  for (const item of recent) {
    const { fact, ageMs, transition } = item
    const opacity = Math.min(
      fadeIn(transition),
      isChosenByLesson ? 1 : fadeOut(ageMs, MARK_DURATION_MS.decision),
      fadeOut(victoryAgeMs, AFTER_VICTORY_MS),
    )
    if (opacity < MIN_OPACITY || clearsEarlierCards(fact)) break
    if (fact.kind === 'BecameLeader') victoryAgeMs = ageMs
    current.push({ item, opacity })
  }
  return current
}

/** Whether a fact is a forced timeout whose election has had answers since. The timeout then needs no card. */
const isAnsweredTimeout = (fact: Fact & ServerFact, later: readonly ShownDecision[]): boolean =>
  isForcedTimeout(fact) && later.some((decision) => getRequester(decision.fact) === fact.server)

/** Whether a fact is a decision that has a card. Only the facts that a server reports have a `rule`. */
const hasCard = (fact: Fact): fact is Fact & ServerFact => 'rule' in fact && listCards(fact).length > 0

/** Returns the server whose request a decision answers, if it answers one. */
function getRequester(fact: ServerFact): ServerId | null {
  if ('candidate' in fact) return fact.candidate
  return fact.kind === 'AppendRefused' ? fact.leader : null
}

/** Whether a fact starts something new, after which the cards of earlier decisions are no longer shown. */
const clearsEarlierCards = (fact: Fact): boolean =>
  (fact.kind === 'BecameCandidate' && fact.why === 'TimedOut') ||
  fact.kind === 'CommandAppended' ||
  fact.kind === 'ServerCrashed' ||
  fact.kind === 'Partitioned' ||
  fact.kind === 'Healed'

/**
 * Two decisions are not worth a card. One is a read while clients send commands in the background, since
 * such cards would flicker. The other is a correct answer to a vote request by a leader that steps down at
 * the same moment, since stepping down gets the card.
 */
function isNotWorthCard(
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

/** Whether a granted vote broke a rule. In a trace, only the compared logs can show that. */
const isWrongGrant = (fact: Fact): boolean =>
  fact.kind === 'VoteGranted' && (fact.bugs !== undefined || (fact.logs !== undefined && isBehind(fact.logs)))

/** Whether Raft would not have done this by itself, so that every instance deserves a card. */
const isAbnormal = (fact: Fact): boolean => isWrongGrant(fact) || isForcedTimeout(fact)

/** Whether a refusal is about a former vote, or an AppendEntries whose sender is no longer a leader. */
const isRefusalOutdated = (fact: Fact, frame: Frame): boolean =>
  namesFormerVote(fact, frame) ||
  (fact.kind === 'AppendRefused' && frame.servers[fact.leader - 1]?.role !== 'leader')

/** Whether a refusal names a vote from an earlier term. Beside the server's new vote, it would look like a second one. */
const namesFormerVote = (fact: Fact, { servers }: Frame): boolean =>
  fact.kind === 'VoteRefused' &&
  fact.why.kind === 'AlreadyVoted' &&
  servers[fact.server - 1]?.currentTerm !== fact.term

/** How long a fact stays in the list of recent facts. A fallen crown is what is drawn the longest. */
const RECENT_FACT_LIFETIME_MS = MARK_DURATION_MS.crown

/** Whether the latest earlier card with the same contents was shown shortly before, by another server. */
function isRepeat(item: RecentFact, recent: readonly RecentFact[]): boolean {
  // Every leader that steps down for a higher term gets its own card.
  if (item.fact.kind === 'TermAdopted') return false
  const [card] = listCards(item.fact)
  // Ignore an earlier card that will drop out of `recent` before this one expires. Otherwise, this card would
  // be hidden as a repeat at first, and then pop up when the earlier one drops out.
  const maxAgeMs = item.ageMs + RECENT_FACT_LIFETIME_MS - MARK_DURATION_MS.decision
  const earlierFacts = recent.slice(recent.indexOf(item) + 1)
  for (const { fact, ageMs } of earlierFacts) {
    if (ageMs > maxAgeMs || clearsEarlierCards(fact)) return false
    if (dequal(listCards(fact)[0], card)) return getServer(fact) !== getServer(item.fact)
  }
  return false
}

const getServer = (fact: Fact) => ('rule' in fact ? fact.server : null)

/** A track is kept clear by this many boxes in a row. */
const BOXES_PER_TRACK = 10

/**
 * Returns a copy of `space` in which no card can cover the replies of the decisions that answer a request, either at
 * their start or anywhere on their tracks.
 */
function keepRepliesClear(
  space: LabelSpace,
  facts: readonly ServerFact[],
  extent: 'start' | 'track',
): LabelSpace {
  const copy = space.copy()
  for (const fact of facts) {
    const to = getRequester(fact)
    if (to === null) continue
    // Reserve the size of the smallest reply, a check mark or cross without words.
    const size = measureLabel({ text: '', tone: 'granted', fontSize: space.layout.fontSize })
    // Leaders' crowns are ignored here, so none are listed in `crowned`.
    const { path, startFraction, endFraction } = getTrack(
      space.layout,
      { from: fact.server, to, crowned: [] },
      size,
    )
    const pointAt = (i: number) => pointOnPath(path, lerp(startFraction, endFraction, i / BOXES_PER_TRACK))
    copy.take(boxAround(pointAt(0), size))
    if (extent === 'start') continue
    for (let i = 0; i < BOXES_PER_TRACK; i++) {
      const [from, next] = [pointAt(i), pointAt(i + 1)]
      const width = size.width + Math.abs(next.x - from.x)
      const height = size.height + Math.abs(next.y - from.y)
      copy.take(boxAround(pointAt(i + 0.5), { width, height }))
    }
  }
  return copy
}
