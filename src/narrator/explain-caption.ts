// Answers "Why?" at a moment of a run: a reason, and how far it holds in that run.

import { describeViolationCause } from '#content/narration/safety/causes.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { getReason, isRuleId, type Reason } from '#content/reasons/reasons.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { affectsRule, listActiveBugs } from '#core/scenario/bugs/catalog.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { findUnsafeSettingKeys } from '#core/simulation/model/unsafe-settings.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { type RunCapabilities, SIMULATION } from '#engine/client/run/capabilities.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { Argument } from './arguments/argument.ts'
import { findArgument } from './arguments/find-argument.ts'
import { type ChosenCaption, chooseCaption, type RunSource } from './caption-text.ts'
import { chooseReason, chooseReasonOfCause, findSwitchedFeature } from './choose-reason.ts'
import { doGuaranteesHold } from './status/cluster-status.ts'
import { type CaptionSubject, findCaptionSubject } from './subject/caption-subject.ts'

/** The answer to "Why?", in the active language. */
export interface Answer extends Reason {
  readonly id: ReasonId
  /** Why the reason may not hold in this run. It is shown before the reason, and is `null` for correct Raft. */
  readonly caveat: string | null
  /** At a violation, what it is blamed on, in the banner's words. */
  readonly blame?: string
  /** The same reason in the names of this run. It is shown in place of the general one. */
  readonly argument?: Argument
}

/**
 * Returns the answer for the caption at a moment, or `null` if Raft has no part in it.
 * @param named The reason of the lesson's step that is shown in place of the caption.
 */
export function explainCaption(
  moment: PlaybackMoment,
  source: RunSource = {},
  named?: ReasonId,
): Answer | null {
  const subject = findCaptionSubject(moment)
  const caption: ChosenCaption = subject ? chooseCaption(subject, moment, source) : { claims: [] }
  const { frame, facts } = moment
  const { capabilities = SIMULATION } = source
  const blamed = named === undefined ? explainViolation(frame, capabilities) : null
  if (blamed !== null) return blamed
  const id = named ?? chooseReason(subject, caption, moment)
  if (id === null) return null
  const answer = toAnswer(id, frame, capabilities)
  const records = subject && !caption.isStatus ? listRecords(subject) : []
  const feature = records[0] && findSwitchedFeature(records[0].fact)
  if (feature?.id === id && !feature.isOn)
    return { ...answer, caveat: t('This is now switched off. With it on:') }
  if (!capabilities.areRulesKnown) return answer
  const argument = findArgument(id, { frame, facts, records, claims: caption.claims })
  // For a lesson's step, use only an argument with a diagram. The others are about the last event's entry, which may
  // not be the step's.
  return argument && (named === undefined || argument.diagram) ? { ...answer, argument } : answer
}

function explainViolation(frame: Frame, capabilities: RunCapabilities): Answer | null {
  const { cause } = frame
  const id = cause && chooseReasonOfCause(cause)
  return cause && id ? { ...toAnswer(id, frame, capabilities), blame: describeViolationCause(cause) } : null
}

/** Lists a subject's facts, headline first. Where logs are being compared, the vote is yet to be shown. */
const listRecords = ({ record, neighbors, stage }: CaptionSubject): readonly FactRecord[] =>
  'fact' in record && stage !== 'compare' ? [record, ...neighbors.filter((other) => other !== record)] : []

/** Returns a reason with the caveat that it needs in a frame. */
export const toAnswer = (id: ReasonId, frame: Frame, capabilities = SIMULATION): Answer => ({
  id,
  ...getReason(id),
  caveat: findCaveat(id, frame, capabilities),
})

/** The reasons that promise nothing, because they say what happens outside Raft's assumptions. */
const WARNINGS: readonly ReasonId[] = ['lostDisk', 'edit', 'contradiction', 'membership.force', 'settings']

function findCaveat(id: ReasonId, frame: Frame, { areRulesKnown }: RunCapabilities): string | null {
  if (WARNINGS.includes(id)) return null
  if (!areRulesKnown) return t('These servers run other code, which may work differently. In Raft:')
  const clocks = frame.servers.map(({ clockRate }) => clockRate)
  const bugs = listActiveBugs(frame.settings, clocks).filter((bug) => isRuleId(id) && affectsRule(bug, id))
  if (bugs.length > 0)
    return t('This run breaks the rule ({bugs}). In correct Raft:', {
      bugs: formatList(bugs.map(({ label }) => label)),
    })
  if (doGuaranteesHold(frame)) return null
  // A bug can be turned off before any server has acted on it.
  const isRepaired =
    frame.safety.brokenAssumption === null && findUnsafeSettingKeys(frame.settings, clocks).length === 0
  return isRepaired
    ? t('A bug or unsafe setting was on earlier, so Raft’s guarantees may fail. In correct Raft:')
    : t('This run has broken a rule or an assumption, so Raft’s guarantees may fail. In correct Raft:')
}
