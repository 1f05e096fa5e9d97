import type { ClusterStateDiff, ServerDiffField } from '#analysis/compare/state-diff.ts'
import type { LeadershipSummary } from '#analysis/compare/status-diff.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { describeIntervention, formatInterventionQuestion } from './interventions.ts'
import { describeDuration } from './sentence.ts'
import { describeSettingsChange } from './settings.ts'

/**
 * What has happened in one run of a what-if comparison since it diverged from the other run. It inherits two leaders,
 * each `null` if there was none:
 * - `firstLeader`: who led at the last time that both runs agreed on the leader.
 * - `lastLeader`: this run's leader now.
 */
export interface ComparedRunOutcome extends LeadershipSummary {
  readonly hasDiverged: boolean
  /** The recorded reason that `firstLeader` stopped leading, such as a crash; `null` if there is none. */
  readonly leaderLossCause: Fact | null
  /** Whether `firstLeader` has been replaced, but still believes that it is the leader. */
  readonly isOldLeaderUnaware: boolean
  /** The number of committed entries in this run and in the other run. */
  readonly committed: readonly [inThisRun: number, inOtherRun: number]
  /** An old leader that has stepped down in only one of the two runs, and whether it has done so in this run. */
  readonly deposed: { readonly server: ServerId; readonly hasSteppedDown: boolean } | null
  /** The server whose term differs most between the two compared runs, with its term in each. */
  readonly term: ServerValueInComparedRuns | null
  /** A server whose status differs between the two compared runs, with its status in this run. */
  readonly state: { readonly server: ServerId; readonly is: 'up' | 'down' | 'paused' | 'missing' } | null
  /** The server whose log length differs most between the two compared runs, with its length in each. */
  readonly log: ServerValueInComparedRuns | null
  /** How far apart two compared runs are, if one is merely behind the other; otherwise `null`. */
  readonly lag: {
    /**
     * How far this run is behind the other, in µs (negative if ahead). `null` if there is no election or
     * commit to measure by.
     */
    readonly delay: number | null
    /** Whether the lag shows in who leads, as when an election has ended in only one of the runs so far. */
    readonly affectsLeader: boolean
  } | null
  /** Display names of the violated safety properties. */
  readonly violations: readonly string[]
}

/** A server's term or log length in each of two compared runs. */
export interface ServerValueInComparedRuns {
  readonly server: ServerId
  readonly inThisRun: number
  readonly inOtherRun: number
}

type OutcomeSummary = readonly [headline: string, detail: string]

const MICROS_PER_MS = 1000

/** A shorter time without a leader is not mentioned. */
const MIN_LEADERLESS_MICROS = 1000

/** Summarizes one run of a what-if comparison as a headline and a second sentence, which may be empty. */
export function describeComparedRunOutcome(outcome: ComparedRunOutcome): OutcomeSummary {
  const { hasDiverged, violations, firstLeader, lastLeader, leaderlessMicros, lag } = outcome
  if (!hasDiverged) return [t('No difference yet.'), '']
  const leadership = describeLeadership(outcome)
  const [violated] = violations
  if (violated !== undefined) return [t('{property} is violated.', { property: violated }), leadership]

  const difference = describeMainDifference(outcome)
  if (difference === '' && lag !== null) return summarizeLag(lag, leadership, lastLeader)
  // If there was a leader neither at the start nor at the end, any other difference makes a better headline.
  if (firstLeader === null && lastLeader === null)
    return difference === '' ? [leadership, ''] : [difference, leadership]
  if (leaderlessMicros < MIN_LEADERLESS_MICROS) return [leadership, difference]
  const duration = `${Math.round(leaderlessMicros / MICROS_PER_MS)} ms`
  return [
    leadership,
    lastLeader === null
      ? t('The cluster has had no leader for {duration}.', { duration })
      : t(/* id: hadNoLeader */ 'The cluster had no leader for {duration}.', { duration }),
  ]
}

/** Summarizes a run that differs from the other run only in timing. `leadership` is the sentence on who leads. */
function summarizeLag(
  lag: NonNullable<ComparedRunOutcome['lag']>,
  leadership: string,
  currentLeader: ComparedRunOutcome['lastLeader'],
): OutcomeSummary {
  if (lag.delay === null) return [leadership, t('So far, only the timing differs.')]
  const timing = describeDelay(lag.delay)
  // Who leads is the headline only if there is a leader, and the lag does not make it differ between the runs.
  const isLeaderSettled = currentLeader !== null && !lag.affectsLeader
  return isLeaderSettled ? [leadership, timing] : [timing, leadership]
}

/** Says that this run does the same as the other run, but later (if `delayMicros` is positive) or earlier. */
function describeDelay(delayMicros: number): string {
  const gap = describeDuration(Math.abs(delayMicros))
  return delayMicros > 0
    ? t('The outcome so far is the same, but it comes {gap} later.', { gap })
    : t('The outcome so far is the same, but it comes {gap} earlier.', { gap })
}

/** Returns a sentence on the main difference between the runs, apart from who leads. Empty if there is none. */
function describeMainDifference({ committed, deposed, term, state, log }: ComparedRunOutcome): string {
  const [committedCount, committedInOtherRun] = committed
  if (committedCount !== committedInOtherRun)
    return isClearlyFewer(committedCount, committedInOtherRun)
      ? t('Only {count, plural, one {# entry is} other {# entries are}} committed.', {
          count: committedCount,
        })
      : t(
          /* id: committedCount */ '{count, plural, =0 {No entries are} one {# entry is} other {# entries are}} committed.',
          { count: committedCount },
        )
  if (deposed !== null) {
    const server = formatNodeName(deposed.server)
    return deposed.hasSteppedDown
      ? t('{server} knows that it is no longer the leader.', { server })
      : t('{server} still believes that it is the leader.', { server })
  }
  if (term !== null) {
    const values = { server: formatNodeName(term.server), term: term.inThisRun }
    // Omit "still" for term 0, which a server returns to when its disk is wiped.
    return term.inThisRun > 0 && term.inThisRun < term.inOtherRun
      ? t('{server} is still in term {term}.', values)
      : t('{server} is in term {term}.', values)
  }
  if (state !== null)
    return t(
      '{state, select, up {{server} is up.} down {{server} is down.} paused {{server} is paused.} other {There is no {server}.}}',
      { server: formatNodeName(state.server), state: state.is },
    )
  if (log === null) return ''
  const values = { server: formatNodeName(log.server), count: log.inThisRun }
  return isClearlyFewer(log.inThisRun, log.inOtherRun)
    ? t('{server} has only {count, plural, one {# entry} other {# entries}}.', values)
    : t('{server} has {count, plural, =0 {no entries} one {# entry} other {# entries}}.', values)
}

/** Whether a count deserves an "only": it is above zero, and at least 10% below the count in the compared run. */
const isClearlyFewer = (count: number, countInOtherRun: number): boolean =>
  count > 0 && count <= 0.9 * countInOtherRun

/** Returns a sentence on a small difference between two compared runs, for use when their summaries are identical. */
export function describeMinorRunDifference({
  servers,
  entries,
  messages,
  links,
  network,
}: ClusterStateDiff): string {
  if (entries.length > 0) return t('The logs differ.')
  const aspects = new Set<string>(servers.flatMap(({ fields }) => fields))
  if (links.length > 0) aspects.add('links')
  if (network) aspects.add('network')
  if (messages.flat().length > 0) aspects.add('messages')
  const [, detail] = MINOR_DIFFERENCES.find(([aspect]) => aspects.has(aspect)) ?? []
  return detail === undefined
    ? t('Both runs are now the same.')
    : t(/* id: onlyDetailsDiffer */ 'Only details differ, such as {detail}.', { detail })
}

/** A display phrase for each minor way in which two compared runs can differ, most significant first. */
const MINOR_DIFFERENCES: readonly (readonly [
  aspect: ServerDiffField | 'links' | 'network' | 'messages',
  phrase: string,
])[] = [
  ['links', t('cut links')],
  ['stall', t('a stalled disk')],
  ['site', t('the servers’ sites')],
  ['network', t('the network layout')],
  ['members', t('cluster membership')],
  ['snapshot', t('snapshots')],
  ['vote', tInContext('difference', 'votes')],
  ['lastApplied', t('which entries have been applied')],
  ['commitIndex', t('what servers know to be committed')],
  ['cache', t('which entries have been flushed')],
  ['disk', t('disk latency')],
  ['clock', t('clock rate')],
  ['timer', t('election timers')],
  ['peers', t('what the leader knows')],
  ['messages', t('messages in flight')],
]

/** Says how the leadership changed between `firstLeader` and `lastLeader`. */
function describeLeadership({
  firstLeader,
  lastLeader,
  leaderLossCause,
  isOldLeaderUnaware,
}: ComparedRunOutcome): string {
  if (lastLeader === null)
    return firstLeader === null
      ? t('There is no leader now.')
      : describeLeaderLoss(firstLeader.server, leaderLossCause)
  const values = { leader: formatNodeName(lastLeader.server), term: lastLeader.term }
  const elected = t(/* id: becomesLeader */ '{leader} becomes leader in term {term}.', values)
  if (firstLeader === null) return elected
  if (firstLeader.server === lastLeader.server)
    return firstLeader.term === lastLeader.term
      ? t(/* id: remainsLeader */ '{leader} remains leader.', values)
      : t('{leader} is reelected in term {term}.', values)
  const oldLeader = formatNodeName(firstLeader.server)
  if (isOldLeaderUnaware)
    return t('{leader} is leader in term {term}, but {oldLeader} does not know it yet.', {
      ...values,
      oldLeader,
    })
  const wasDeposedByNewLeader =
    leaderLossCause?.kind === 'TermAdopted' &&
    leaderLossCause.from === lastLeader.server &&
    leaderLossCause.term === lastLeader.term
  if (wasDeposedByNewLeader)
    return t('{leader} wins the election in term {term}, so {oldLeader} steps down.', {
      ...values,
      oldLeader,
    })
  return joinSentences(describeLeaderLoss(firstLeader.server, leaderLossCause), elected)
}

/** Explains why a server stopped leading, as in `S1 sees term 5 from S2 and steps down.` */
function describeLeaderLoss(id: ServerId, cause: Fact | null): string {
  const server = formatNodeName(id)
  switch (cause?.kind) {
    case 'TermAdopted':
      return t(/* id: stepsDownForTerm */ '{server} sees term {term} from {sender} and steps down.', {
        server,
        term: cause.term,
        sender: formatNodeName(cause.from),
      })
    case 'SteppedDown':
      return t(/* id: stepsDownSummary */ '{server} steps down.', { server })
    case 'ServerCrashed':
      return t('{server} crashes.', { server })
    case 'ServerPaused':
      return t('{server} is paused.', { server })
    default:
      return t('{server} is no longer leader.', { server })
  }
}

/** The display name of each aspect in which a server can differ between two runs. */
const ASPECT_LABELS: Readonly<Record<ServerDiffField, string>> = {
  presence: t('presence in the cluster'),
  state: t('status'),
  role: t('role'),
  term: t('term'),
  vote: tInContext('difference', 'vote'),
  commitIndex: 'commitIndex',
  lastApplied: 'lastApplied',
  timer: t('election timer'),
  clock: t('clock rate'),
  disk: t('disk latency'),
  stall: t('disk stall'),
  cache: t('flushed entries'),
  site: t('site'),
  members: t('configuration'),
  snapshot: t('snapshot'),
  peers: t('what it knows about its peers'),
}

/** Lists the ways in which a server differs between two runs, as in `Differences: term and vote`. */
export const describeServerDifferences = (aspects: readonly ServerDiffField[]): string =>
  t('Differences: {aspects}', { aspects: formatList(aspects.map((aspect) => ASPECT_LABELS[aspect])) })

/** How a what-if scenario differs from the original: interventions added or left out, and initial settings. */
export interface WhatIfChangeSet {
  readonly added: readonly ScriptItem[]
  /** The original's interventions that the what-if scenario leaves out. */
  readonly omitted: readonly ScriptItem[]
  readonly settings: Partial<Settings>
}

/**
 * Returns a question such as `What if S1 crashes?` It names the changed initial settings, or else the first
 * added intervention.
 */
export function formatWhatIfQuestion({ added, settings }: WhatIfChangeSet): string {
  const intervention = added[0]?.act
  if (Object.keys(settings).length > 0) return formatSettingsQuestion(settings)
  if (intervention === undefined) return t('What if…?')
  return intervention.kind === 'Change'
    ? formatSettingsQuestion(intervention.settings)
    : formatInterventionQuestion(intervention)
}

/** A change of only PreVote or only CheckQuorum gets a short question. Any other change lists its settings. */
function formatSettingsQuestion(settings: Partial<Settings>): string {
  const { preVote, checkQuorum } = settings
  const isOn = preVote ?? checkQuorum
  const togglesOnlyOneExtension = isOn !== undefined && Object.keys(settings).length === 1
  if (!togglesOnlyOneExtension)
    return t('What if the settings change: {settings}?', { settings: describeSettingsChange(settings) })
  const extension = preVote === undefined ? 'CheckQuorum' : 'PreVote'
  return isOn
    ? t(/* id: whatIfEnabled */ 'What if {extension} is on?', { extension })
    : t('What if {extension} is off?', { extension })
}

/** Lists the original values of the settings changed in a what-if comparison, such as `PreVote off`. May be empty. */
export const describeSettingsBeforeWhatIf = (original: Partial<Settings>): string =>
  Object.keys(original).length === 0 ? '' : describeSettingsChange(original)

/** Lists the changes, as in `At 300.0 ms: S1 crashes`. A longer list is replaced by a count: `3 changes`. */
export function describeWhatIfChanges({ added, omitted, settings }: WhatIfChangeSet): string {
  const changes: string[] = []
  if (Object.keys(settings).length > 0)
    changes.push(t('From the start: {settings}', { settings: describeSettingsChange(settings) }))
  changes.push(...added.map(describeAddedIntervention), ...omitted.map(describeRemovedIntervention))
  return changes.length > MAX_LISTED_CHANGES
    ? t('{count} changes', { count: changes.length })
    : changes.join(' · ')
}

const MAX_LISTED_CHANGES = 2

function describeAddedIntervention({ at, act }: ScriptItem): string {
  const time = describeDuration(at)
  return act.kind === 'Change'
    ? t('From {time}: {settings}', { time, settings: describeSettingsChange(act.settings) })
    : t(/* id: whatIfChange */ 'At {time}: {event}', { time, event: describeIntervention(act) })
}

const describeRemovedIntervention = ({ at, act }: ScriptItem): string =>
  t('Removed (was at {time}): {event}', { time: describeDuration(at), event: describeIntervention(act) })
