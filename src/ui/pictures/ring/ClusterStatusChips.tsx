import { Check, Pencil, X } from 'lucide-react'
import type { ReactNode, Ref } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { listLeaders, type ServerStatus } from '#analysis/queries/cluster.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { hasActiveBug } from '#core/simulation/model/unsafe-settings.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { hasUnrevealedAnswer } from '#services/lesson-player/questions.ts'
import { formatServerName } from '../../components/format.ts'
import { useIsDebuggerOpen } from '../../components/hooks/debugger-context.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { useAskingLesson, useIsLessonSuspended } from '../../components/hooks/use-lesson-state.ts'
import { lazyComponent } from '../../components/lazy/lazy-component.tsx'
import { tRich } from '../../components/rich-message.ts'
import { describeRequiredMajority } from '../../components/selectors/members.ts'
import { openAndScrollToSidePanel } from '../../controls/show-panel.ts'
import { ChipWithDetails } from './ChipWithDetails.tsx'
import { findNetworkFaults } from './network-faults.ts'
import './status-chips.css'

const BugsChip = lazyComponent(() => import('./BugsChip.tsx').then((module) => module.BugsChip))
const NetworkChip = lazyComponent(() => import('./NetworkChip.tsx').then((module) => module.NetworkChip))

/** The number of safety properties in Figure 3 of the Raft paper. */
export const SAFETY_PROPERTY_COUNT = 5

interface Props {
  /** Whether the ring is part of a lesson. It is `false` on a presentation's slides, which can ask questions too. */
  readonly isLesson: boolean
  /** Whether this run is shown next to another for comparison. */
  readonly isSideBySide: boolean
  /** Replaces the chip that counts the safety properties. */
  readonly safetyChip?: ReactNode
  readonly ref?: Ref<HTMLDivElement>
}

/**
 * The chips in the ring's top right corner report what the picture does not show. There is one for each of these: a
 * safety violation, deliberate bugs, unsafe edits, stalled disks and, outside lessons, an unreliable network and the
 * required majority. "Safe" appears only in the debugger and in comparisons.
 */
export function ClusterStatusChips({ isLesson, isSideBySide, safetyChip, ref }: Props) {
  const run = useRun()
  const majority = useRunState(({ frame }) => (frame === null ? '' : describeRequiredMajority(frame.servers)))
  const isFailure = useRunState(({ frame }) => describeSafety(frame).isFailure)
  const stalled = useRunState(
    useShallow(({ frame }) =>
      (frame?.servers ?? []).flatMap(({ id, stalledUntil }) => (stalledUntil === null ? [] : [id])),
    ),
  )
  const showsSafe = useIsDebuggerOpen() || isSideBySide
  // Warnings and "Safe" are hidden during a lesson's question, because it may be asking what is about to go wrong.
  const hasOpenQuestion = useAskingLesson(hasUnrevealedAnswer)
  const hidesWarnings = hasOpenQuestion && (isLesson || isSideBySide)
  const hasBug = useRunState(({ frame, scenario }) =>
    hasActiveBug(
      frame?.settings ?? scenario.settings,
      frame?.servers.map(({ clockRate }) => clockRate) ?? [],
    ),
  )
  const hasUnsafeEdit = useRunState(({ frame }) => frame?.safety.hasUnsafeEdit === true)
  const isUnreliable = useRunState(({ frame }) => findNetworkFaults(frame) !== null)
  // A lesson's text describes the network, so the chip is needed there only once the presenter has edited the run.
  // Such an edit is what suspends a lesson.
  const isLessonEdited = useIsLessonSuspended()
  const reportsNetwork = isLessonEdited || !isLesson
  const { showsCode, canEdit } = run.capabilities
  const hasSafetyChip = !hidesWarnings && !showsCode && (showsSafe || isFailure)
  return (
    <div ref={ref} className="status-chips">
      {safetyChip ?? (hasSafetyChip && <SafetyChip />)}
      {hasBug && canEdit && !hidesWarnings && <BugsChip />}
      {hasUnsafeEdit && !hidesWarnings && <UnsafeEditChip />}
      {isUnreliable && reportsNetwork && <NetworkChip />}
      {stalled.length > 0 && (
        <span className="chip unsafe stalled">
          {t('Disk stalled: {servers}', { servers: joinPhrases(...stalled.map(formatServerName)) })}
        </span>
      )}
      {majority !== '' && !isLesson && !hasOpenQuestion && (
        <span className="chip majority">
          {tRich('Majority <b>{majority}</b>', { majority: keepRangesWhole(majority) })}
        </span>
      )}
      <ScreenReaderSummary />
    </div>
  )
}

/** Adds word joiners, so that a line does not break inside "S1–S3". */
const keepRangesWhole = (text: string): string => text.replaceAll('–', '–\u2060')

/** Describes for a screen reader what the picture shows: the highest term, the leaders and the cut links. */
function ScreenReaderSummary() {
  const { term, leaders, cuts } = useRunState(
    useShallow(({ frame }) =>
      frame === null
        ? { term: '–', leaders: '–', cuts: '' }
        : { ...describeLeadership(frame.servers), cuts: describeCuts(frame) },
    ),
  )
  return (
    <>
      <p className="visually-hidden">
        {tRich('Term <b>{term}</b> · Leader <b>{leaders}</b>', { term, leaders })}
      </p>
      {cuts !== '' && <p className="visually-hidden">{cuts}</p>}
    </>
  )
}

/** Says whether the checkers have found a safety violation so far. */
function SafetyChip() {
  const { isFailure, short, full } = useRunState(useShallow(({ frame }) => describeSafety(frame)))
  return (
    <ChipWithDetails
      className={`chip safety ${isFailure ? 'bad' : 'good'}`}
      label={t('{status}: {details}', { status: short, details: full })}
      onClick={() => openAndScrollToSidePanel('safety')}
    >
      {isFailure ? <X size={13} aria-hidden="true" /> : <Check size={13} aria-hidden="true" />}
      {short}
    </ChipWithDetails>
  )
}

/**
 * Warns that the user has made an edit that Raft does not tolerate. The caption mentions such an edit only briefly, so
 * this chip stays for the remainder of the run.
 */
const UnsafeEditChip = () => (
  <ChipWithDetails
    className="chip unsafe"
    label={t(/* id: unsafeEditChip */ 'Unsafe edit: Raft’s guarantees do not cover an edit made in this run')}
    onClick={() => openAndScrollToSidePanel('safety')}
  >
    <Pencil size={13} aria-hidden="true" />
    {t('Unsafe edit')}
  </ChipWithDetails>
)

/** Returns the `short` and the `full` text of the safety chip, and whether the run is unsafe or has stopped. */
function describeSafety(frame: Frame | null): { isFailure: boolean; short: string; full: string } {
  const held = frame?.safety.heldPropertyCount ?? SAFETY_PROPERTY_COUNT
  const violated = frame?.safety.violatedProperties.length ?? 0
  const counts = { held, total: SAFETY_PROPERTY_COUNT }
  const heldSummary = t('{held} of {total} safety properties hold', counts)
  if (violated > 0) {
    // `violated` also counts properties beyond Figure 3, such as linearizability.
    const violatedInFigure3 = SAFETY_PROPERTY_COUNT - held
    const violatedBeyond = violated - violatedInFigure3
    const full = joinPhrases(
      heldSummary,
      violatedBeyond > 0 && t('{count} more violated', { count: violatedBeyond }),
    )
    return { isFailure: true, short: t('{count} violated', { count: violated }), full }
  }
  if (frame?.end != null) return { isFailure: true, short: t('Stopped'), full: t('The run cannot continue') }
  // The checkers note a caveat if a command was applied twice without sessions, or if a check was inconclusive.
  // The chip then gives the count instead of saying "Safe".
  const hasCaveats = frame !== null && frame.safety.findings.length > 0
  return {
    isFailure: false,
    short: hasCaveats ? t('{held} of {total} hold', counts) : t('Safe'),
    full: heldSummary,
  }
}

/** Returns the cluster's highest term and its leaders as text. A value that a recorded trace omits is "?". */
export function describeLeadership(servers: Frame['servers']): { term: string; leaders: string } {
  const term = Math.max(...servers.map((server) => server.currentTerm))
  const isTermUnknown = servers.every(({ unrecorded }) => unrecorded?.includes('term'))
  const hasVoterWithUnknownRole = servers.some(
    ({ id, unrecorded, members }) => unrecorded?.includes('role') && members.voters.includes(id),
  )
  // If no leader is known, a voter whose role the trace omits might be one.
  const isLeaderUnknown = hasVoterWithUnknownRole && listLeaders(servers).length === 0
  return {
    term: isTermUnknown ? '?' : `${displayTerm(term)}`,
    leaders: isLeaderUnknown ? '?' : formatLeaders(servers, term),
  }
}

/** Formats the leaders' names, highest term first, noting any term below `term`: `S5, S1 (term 1)`. */
export function formatLeaders(servers: readonly ServerStatus[], term: number): string {
  const texts = listLeaders(servers).map(({ id, currentTerm }) =>
    currentTerm < term
      ? t('{server} (term {term})', { server: formatServerName(id), term: displayTerm(currentTerm) })
      : formatServerName(id),
  )
  return texts.length === 0 ? t('none') : joinPhrases(...texts)
}

/** Summarizes the cuts: "6 links cut", "1 link cut one way", or "6 links cut, 1 more cut one way". */
function describeCuts({ cuts }: Frame): string {
  // Each cut is one direction of a link, so a link that is cut both ways is listed twice.
  const isCut = (sender: number, recipient: number) =>
    cuts.some(([from, to]) => from === sender && to === recipient)
  const oneWay = cuts.filter(([from, to]) => !isCut(to, from)).length
  const bothWays = (cuts.length - oneWay) / 2
  if (oneWay === 0)
    return bothWays === 0 ? '' : t('{count, plural, one {# link} other {# links}} cut', { count: bothWays })
  return bothWays === 0
    ? t('{count, plural, one {# link} other {# links}} cut one way', { count: oneWay })
    : t('{count, plural, one {# link} other {# links}} cut, {oneWay} more cut one way', {
        count: bothWays,
        oneWay,
      })
}
