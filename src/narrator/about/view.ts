import { sort } from 'd3-array'
import { ABOUT_MESSAGES } from '#content/narration/facts/about-claims.ts'
import { type Claim, createClaimFactory } from '#content/narration/facts/claim.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import type { ServerId } from '#core/base/ids.ts'
import { BUG_IDS } from '#core/bugs/bugs.ts'
import type { RecordOf } from '#core/simulation/history/records.ts'
import type { FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { RunCapabilities } from '#engine/client/run/capabilities.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Argument } from '../arguments/argument.ts'
import { doGuaranteesHold } from '../status/cluster-status.ts'

/** What is on screen, the run up to there, and how much an answer may conclude from it. */
export interface View extends Pick<PlaybackMoment, 'frame' | 'facts' | 'messages' | 'now'> {
  /** The highest index that is committed in the part of the run that has been shown. */
  readonly commitIndex: number
  /**
   * How closely the servers keep to Raft.
   * - `correct`: they follow every rule, so a rule explains what a server did and predicts what it will do.
   * - `safeBug`: they have or had a bug, but the safety guarantees still hold, so an entry has a fate.
   * - `unsafe`: an unsafe setting or a broken assumption has voided the guarantees.
   * - `unknown`: they run a trace's or a learner's code.
   */
  readonly conformance: 'correct' | 'safeBug' | 'unsafe' | 'unknown'
  /** Whether the clients and the commits are known. A trace may lack them. */
  readonly isStateKnown: boolean
}

/** One thing to say about a subject. Its first claim can stand as a headline, and the others support that. */
export interface Point extends Partial<Pick<Argument, 'diagram' | 'evidence'>> {
  readonly claims: readonly (Claim | null | undefined | false)[]
  readonly reason: ReasonId
}

/** Points in order of surprise. Those that do not apply are falsy. */
export type Points = readonly (Point | null | undefined | false)[]

export const say = createClaimFactory(ABOUT_MESSAGES)

export const point = (reason: ReasonId, ...claims: Point['claims']): Point => ({ reason, claims })

export function toView(moment: PlaybackMoment, capabilities: RunCapabilities): View {
  const { frame, wholeFrame, facts, now } = moment
  const hidden = wholeFrame.lastEvent?.facts.slice(frame.lastEvent?.facts.length) ?? []
  const hiddenCommit = hidden.find((fact) => fact.kind === 'Committed')
  return {
    frame,
    facts,
    now,
    // In the middle of an event, its messages have yet to be sent.
    messages: moment.messages.filter(({ event }) => frame === wholeFrame || event !== frame.eventCount - 1),
    commitIndex: hiddenCommit
      ? (hiddenCommit.committedBefore ?? hiddenCommit.first - 1)
      : frame.highestCommitIndex,
    conformance: findConformance(moment, capabilities),
    isStateKnown: capabilities.isStateKnown,
  }
}

function findConformance(
  { frame, facts }: PlaybackMoment,
  { areRulesKnown }: RunCapabilities,
): View['conformance'] {
  if (!areRulesKnown) return 'unknown'
  if (!doGuaranteesHold(frame)) return 'unsafe'
  const hasBug =
    BUG_IDS.some((id) => frame.settings[id]) || facts.some(({ fact }) => fact.kind === 'BugTriggered')
  return hasBug ? 'safeBug' : 'correct'
}

/** Whether Raft's safety guarantees hold in a view. */
export const isSafe = ({ conformance }: View): boolean =>
  conformance === 'correct' || conformance === 'safeBug'

/** Returns the latest record of some kinds of fact that matches, as far as the records go back. */
export const findLast = <Kind extends FactKind>(
  { facts }: View,
  kinds: readonly Kind[],
  matches: (fact: FactOfKind<Kind>) => boolean,
): RecordOf<Kind> | undefined =>
  facts.findLast(
    (record): record is RecordOf<Kind> =>
      kinds.includes(record.fact.kind as Kind) && matches(record.fact as FactOfKind<Kind>),
  )

/** Returns the values for a sentence about some servers. */
export const nameServers = (
  servers: readonly Pick<ServerViewModel, 'id'>[],
): { servers: ServerId[]; count: number } => ({
  servers: sort(servers.map(({ id }) => id)),
  count: servers.length,
})
