// What is drawn for each server on the ring: a disc with its name and term, its running timers, and a crown if it
// leads, has just stopped leading or is about to take over.

import { findServerWithCurrentMembership } from '#analysis/queries/cluster.ts'
import { clamp } from '#core/base/clamp.ts'
import type { ServerId, Term } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { getMembershipStatus, type MembershipStatus } from '../../../components/selectors/members.ts'
import { serversInViolation } from '../../../components/selectors/violations.ts'
import { centeredBaseline, estimateLabelWidth, smoothstep } from '../../common/geometry.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import { fadeOut, MARK_DURATION_MS, type RecentFact } from './recent-facts.ts'
import { describeServerForScreenReader, type ServerLabelSource } from './server-labels.ts'

/** How a server's disc looks. It changes only at an event. */
export interface ServerDisc {
  readonly id: ServerId
  readonly state: ServerViewModel['state']
  readonly role: ServerViewModel['role']
  readonly term: number
  readonly membership: MembershipStatus
  /** Whether it takes part in the safety violation that the last event revealed. */
  readonly isViolating: boolean
  readonly accessibleName: string
  /** The name and, if there is space, the term. `y` is a baseline relative to the disc's center. */
  readonly lines: readonly { readonly text: string; readonly y: number; readonly fontSize: number }[]
}

/** Returns each server with what its labels need from the rest of the cluster, such as whether it is a member. */
export const listServerLabelSources = ({ servers }: Frame): ServerLabelSource[] =>
  servers.map((server) => ({
    server,
    ...getMembershipStatus(servers, server),
    // The leader brings new servers up to date in numbered rounds (Thesis §4.2.1). 0 if there is no such change.
    round: findServerWithCurrentMembership(servers)?.leaderState?.change?.round ?? 0,
    undecidedVote: findVoteInUndecidedElection(server, servers),
  }))

/**
 * Returns the candidate that a follower voted for, while that candidate is still campaigning or the term has
 * no winner. Returns `null` otherwise. The vote binds the follower for its whole term, even if the candidate
 * crashes or moves on to the next term (§5.2).
 */
function findVoteInUndecidedElection(voter: ServerViewModel, servers: Frame['servers']): ServerId | null {
  const { id, role, state, votedFor, currentTerm } = voter
  if (role !== 'follower' || state === 'down' || votedFor === null || votedFor === id) return null
  const candidate = servers[votedFor - 1]
  const isCampaigning =
    candidate?.role === 'candidate' && candidate.state !== 'down' && candidate.currentTerm === currentTerm
  // A trace does not show who knows of a leader, so a term whose leader is gone would
  // wrongly seem undecided.
  const isSimulated = voter.unrecorded === undefined
  const isUndecided = isSimulated && !servers.some((server) => knowsOfLeader(server, currentTerm))
  return isCampaigning || isUndecided ? votedFor : null
}

/** Whether a server leads a term, follows its leader, or has a recent entry from it. */
const knowsOfLeader = ({ role, leaderId, currentTerm, tailTerms }: ServerViewModel, term: Term): boolean =>
  (currentTerm === term && (role === 'leader' || leaderId !== null)) || tailTerms.includes(term)

type DiscSize = Pick<RingLayout, 'radius' | 'minFontSize'>

/** Describes a server's disc. */
export function describeDisc(source: ServerLabelSource, { violation }: Frame, layout: DiscSize): ServerDisc {
  const { id, state, role, currentTerm: term, unrecorded } = source.server
  const name = formatServerName(id)
  const termText = unrecorded?.includes('term') ? '?' : String(displayTerm(term))
  // The second line, in a long and a short form. Even the short one has a "T", since a number alone could be
  // read as a log index.
  const texts =
    state === 'down' ? [t('crashed'), '✕'] : [t('term {term}', { term: termText }), `T${termText}`]
  const lines = layOutDiscText(name, texts, layout)
  const accessibleName = describeServerForScreenReader(source)
  const isViolating = violation !== null && serversInViolation(violation).includes(id)
  return { id, state, role, term, membership: source.membership, isViolating, accessibleName, lines }
}

/** The font sizes in a disc and the limits of its text, as multiples of the disc's radius. */
const DISC_TEXT = { nameSize: 0.56, detailSize: 0.29, maxNameWidth: 1.5, maxHeight: 1.4 } as const
/** In ems: the height of a line, the gap above the second line, and how far that line is raised. */
const DISC_LINE_EM = { height: 0.75, gap: 0.3, raise: 0.05 } as const

/** Centers a name in a disc, above the first of `details` that fits, if any does. */
function layOutDiscText(
  name: string,
  details: readonly string[],
  { radius, minFontSize }: DiscSize,
): ServerDisc['lines'] {
  const fittingSize = (DISC_TEXT.maxNameWidth * radius) / estimateLabelWidth(name, 1)
  const nameSize = clamp(DISC_TEXT.nameSize * radius, minFontSize, fittingSize)
  const detailSize = Math.max(minFontSize, DISC_TEXT.detailSize * radius)
  const height = DISC_LINE_EM.height * (nameSize + detailSize) + DISC_LINE_EM.gap * detailSize
  // The second line must fit the disc's width at the bottom of the text, which is less than its diameter.
  const chord = Math.sqrt(4 * radius ** 2 - height ** 2)
  const detail = details.find((text) => estimateLabelWidth(text, detailSize) < chord)
  if (detail === undefined || height > DISC_TEXT.maxHeight * radius)
    return [{ text: name, y: centeredBaseline(0, nameSize), fontSize: nameSize }]
  return [
    { text: name, y: DISC_LINE_EM.height * nameSize - height / 2, fontSize: nameSize },
    { text: detail, y: height / 2 - DISC_LINE_EM.raise * detailSize, fontSize: detailSize },
  ]
}

/** A running timer. `remaining` goes from 1 to 0. */
export interface SceneTimer {
  readonly kind: 'election' | 'lease' | 'quorum' | 'write'
  readonly remaining: number
}

/** A server's `clockRate` is in thousandths, so this is a clock that runs neither fast nor slow. */
const NORMAL_CLOCK_RATE = 1000

/** Lists a server's running timers at a simulated time in µs: election timeout, lease, CheckQuorum and disk write. */
export function listTimers(server: ServerViewModel, settings: Settings, now: number): SceneTimer[] {
  const { electionSetAt, electionDue, clockRate, leaderState, writing } = server
  if (server.state === 'down') return []
  // In µs of simulated time. On a fast clock, the timeout passes sooner.
  const minElectionTimeout = (settings.electionTimeoutMin * NORMAL_CLOCK_RATE) / clockRate
  /** Returns a list with the timer if it is running, and otherwise an empty list. */
  const timer = (
    kind: SceneTimer['kind'],
    due: number | null | undefined,
    duration: number,
  ): SceneTimer[] => {
    const isRunning = due != null && due !== Infinity && due > now
    if (!isRunning || duration <= 0) return []
    return [{ kind, remaining: Math.min(1, (due - now) / duration) }]
  }
  return [
    ...timer(
      'election',
      electionDue,
      server.sharesTimerScale ? settings.electionTimeoutMax : electionDue - electionSetAt,
    ),
    ...timer('lease', leaderState?.leaseUntil, minElectionTimeout),
    ...timer('quorum', leaderState?.quorumDue, minElectionTimeout),
    ...timer('write', writing?.until, server.diskLatency ?? settings.diskLatency),
  ]
}

/** The crown above a server. */
export interface SceneCrown {
  /**
   * A leader's crown is `worn`, and a former leader's has `fallen`. The target of a leadership transfer is
   * `offered` one (Thesis §3.10).
   */
  readonly kind: 'worn' | 'fallen' | 'offered'
  readonly term: number
  /** How far it has arrived or fallen, from 0 to 1. */
  readonly progress: number
  readonly opacity: number
}

/** Returns a server's crown, or `null` if it has none. */
export function findCrown(
  server: ServerViewModel,
  frame: Frame,
  recent: readonly RecentFact[],
): SceneCrown | null {
  return findWornCrown(server, recent) ?? findOfferedCrown(server, frame) ?? findFallenCrown(server, recent)
}

/** The opacity at which a new crown starts, and how much it gains per unit of its `progress`. */
const CROWN_FADE_IN = { from: 0.2, speed: 2 } as const

function findWornCrown(server: ServerViewModel, recent: readonly RecentFact[]): SceneCrown | null {
  if (server.role !== 'leader' || server.state === 'down') return null
  const victory = recent.find(({ fact }) => fact.kind === 'BecameLeader' && fact.server === server.id)
  // After an old victory, the crown is in place.
  const progress = smoothstep(victory?.transition ?? 1)
  const opacity = Math.min(1, CROWN_FADE_IN.from + CROWN_FADE_IN.speed * progress)
  return { kind: 'worn', term: server.currentTerm, progress, opacity }
}

function findOfferedCrown({ id }: ServerViewModel, { servers }: Frame): SceneCrown | null {
  const giver = servers.find(({ leaderState }) => leaderState?.transfer?.to === id)
  return giver === undefined ? null : { kind: 'offered', term: giver.currentTerm, progress: 1, opacity: 1 }
}

/** Term 0 is drawn in gray, like a crashed server. */
const GRAY_TERM = 0

function findFallenCrown({ id }: ServerViewModel, recent: readonly RecentFact[]): SceneCrown | null {
  for (const { fact, ageMs, transition } of recent) {
    const term = 'server' in fact && fact.server === id ? getFallenCrownTerm(fact) : null
    if (term === null) continue
    const opacity = fadeOut(ageMs, MARK_DURATION_MS.crown)
    return { kind: 'fallen', term, progress: smoothstep(transition), opacity }
  }
  return null
}

/** If a fact ends a server's leadership, returns the term whose color the fallen crown has. Otherwise, `null`. */
function getFallenCrownTerm(fact: Fact): number | null {
  switch (fact.kind) {
    case 'TermAdopted':
      return fact.role === 'leader' ? fact.oldTerm : null
    case 'SteppedDown':
      return fact.term
    case 'VariableEdited':
      // `wasLeader` is set only if the user edited currentTerm, so the old value (`before`) is a term.
      return fact.wasLeader ? fact.before : null
    case 'ServerCrashed':
      return fact.wasLeader ? GRAY_TERM : null
    default:
      return null
  }
}
