// Puts what stepping shows on a slide: the caption's headline becomes the title, and its other sentences the text.

import { clusterConfiguration, runningLeaders } from '#analysis/queries/cluster.ts'
import type { Beat } from '#analysis/story/beat.ts'
import { BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { type Claim, claim, formatClaim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { describeSafetyViolation } from '#content/narration/safety/safety.ts'
import { toTitle } from '#content/narration/split-off-title.ts'
import type { Micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Stage } from '#core/scenario/stages.ts'
import { highlightServers } from '#core/scenario/step.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { CaptionSubject } from '#ui/cluster/caption/caption-subject.ts'
import { buildCaptionText, chooseCaption } from '#ui/cluster/caption/caption-text.ts'
import { chooseOpening } from '#ui/cluster/caption/opening.ts'
import { describeClusterStatus, isAdvice } from '#ui/cluster/caption/status/cluster-status.ts'
import { describeLeadership } from '#ui/cluster/caption/status/leadership.ts'
import { choosePanes, getPlayheadPosition } from './moments.ts'

/** A generated step, and the claims of the caption or status that it shows. */
export interface RunSlide {
  readonly step: LessonStep
  readonly claims: readonly Claim[]
}

/** Returns the slide for the rest at which a run is paused. Advice is left out, since a slide has no buttons. */
export function createRestSlide(run: Run, subject: CaptionSubject, moment: PlaybackMoment): RunSlide {
  const { frame } = moment
  const claims = chooseCaption(subject, moment).claims.filter((one) => !isAdvice(one))
  // The page reports a violation beside the caption.
  const violation = frame.violation === null ? [] : describeSafetyViolation(frame.violation).slice(0, 1)
  const [headline = '', ...details] = [...violation, ...claims.map(formatClaim)]
  const step = {
    ...BLANK_STEP,
    ...getPlayheadPosition(run),
    scene: run.state.getState().scenario,
    shows: choosePanes(frame),
    title: toTitle(headline),
    text: joinSentences(...details) || elaborate(subject, claims[0], frame),
    notes: subject.phase === 'stuck' ? '' : buildCaptionText(subject, moment).event,
  }
  return { step, claims }
}

/** Returns one slide for several commits, at the `step` of the last. */
export function createCommitsSlide(commits: readonly Beat[], step: LessonStep): RunSlide {
  const commands = commits.flatMap(({ facts }) =>
    facts.flatMap(({ fact }) => (fact.kind === 'Committed' ? (fact.commands ?? []) : [])),
  )
  const headline = claim('commandsAreCommitted', '{commands} are committed.', { commands })
  const text = t('A majority has stored each of them.')
  return { step: { ...step, title: toTitle(formatClaim(headline)), text }, claims: [headline] }
}

/** The rules behind the stages whose caption can be a single sentence. */
const STAGE_RULES: Partial<Record<Stage, string>> = {
  backUp: t('A leader backs up until it finds where the two logs agree.'),
  copy: t('A follower appends the entries that it does not have yet.'),
  apply: t('Every server applies committed entries in log order.'),
}

/** Chooses the text under a caption of one sentence: the rule or reason behind it, or else who leads. */
function elaborate(
  { record, stage, phase }: CaptionSubject,
  headline: Claim | undefined,
  frame: Frame,
): string {
  if (phase === 'stuck') return t('A leader needs a majority to commit a command.')
  if (stage !== undefined) return STAGE_RULES[stage] ?? formatClaim(describeLeadership(frame))
  // A fact's explanation speaks of one server, and of the moment just after its event.
  const isExplicable = record.event === frame.eventCount - 1 && headline?.values.servers === undefined
  const fact = 'fact' in record && isExplicable ? record.fact : undefined
  if (fact?.kind === 'MessageLost') return t('Neither its sender nor its recipient is told.')
  if (fact?.kind === 'Healed' && hasOutdatedLeader(frame))
    return t('Some servers have moved on to a higher term than the leader’s.')
  if (fact?.kind === 'ClientSent') return t('A client does not know the outcome until it gets a reply.')
  return formatClaim((fact && listFactClaims(fact).explanation?.[0]) ?? describeLeadership(frame))
}

function hasOutdatedLeader({ servers }: Frame): boolean {
  const [leader, rival] = runningLeaders(servers)
  return (
    leader !== undefined &&
    rival === undefined &&
    servers.some(({ currentTerm }) => currentTerm > leader.currentTerm)
  )
}

/** Returns the slide that introduces the cluster as it is in a frame, under the run's title if it has one. */
export function createOpeningSlide(scene: Scenario, frame: Frame, title: string | undefined): RunSlide {
  const claims = listStatusClaims(frame)
  const opening = formatClaim(chooseOpening(clusterConfiguration(frame.servers).voters.length))
  const step = {
    ...BLANK_STEP,
    scene,
    at: frame.lastEventAt,
    skip: frame.eventCountAtTime,
    // A highlight also hides the labels that earlier events have left on the other servers.
    targets: highlightServers(...runningLeaders(frame.servers).map(({ id }) => id)),
    shows: choosePanes(frame),
    title: title === undefined ? toTitle(opening) : translateStoredName(title),
    text: joinSentences(title === undefined ? '' : opening, ...claims.map(formatClaim)),
  }
  return { step, claims }
}

/** Returns the slide that says what is unsettled at the time `at` after the `last` step, or `null` if nothing is. */
export function createClosingSlide({ scene }: LessonStep, frame: Frame, at: Micros): RunSlide | null {
  const [first, ...others] = describeClusterStatus(frame).filter(({ isIdle }) => !isIdle)
  const claims = [...(first?.claims ?? []), ...others.flatMap((status) => status.claims.slice(0, 1))]
  const [headline, ...details] = new Set(claims.filter((one) => !isAdvice(one)))
  if (headline === undefined || headline.id === 'workload') return null
  const step = {
    ...BLANK_STEP,
    ...afterEventsAt(at),
    stage: 'stuck' as const,
    scene,
    shows: choosePanes(frame),
    title: toTitle(formatClaim(headline)),
    text: joinSentences(...details.map(formatClaim)) || formatClaim(describeLeadership(frame)),
  }
  return { step, claims: [headline, ...details] }
}

function listStatusClaims(frame: Frame): Claim[] {
  const [status] = describeClusterStatus(frame)
  if (status === undefined) return [describeLeadership(frame)]
  return status.isIdle ? status.claims.slice(0, 1) : status.claims.filter((one) => !isAdvice(one))
}
