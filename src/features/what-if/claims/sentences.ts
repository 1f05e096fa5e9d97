// Every sentence that a comparison says about its runs. As with captions, each is a claim: an ID and raw values, which
// become text only when they are shown. The ID selects an oracle in `testing/oracles.ts`.

import type { ServerDiffField } from '#analysis/compare/state-diff.ts'
import { describeIntervention, formatInterventionQuestion } from '#content/narration/interventions.ts'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { describeDuration } from '#content/narration/sentence.ts'
import { describeSettingsChange } from '#content/narration/settings.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import type { SafetyPropertyId } from '#core/check/properties.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

export type ComparisonClaimId = keyof typeof SENTENCES
export type ValuesOf<Id extends ComparisonClaimId> =
  Parameters<(typeof SENTENCES)[Id]> extends [infer Values] ? Values : unknown

/** One sentence. "This run" is the one beside which it is shown, or the variant if it belongs to the whole page. */
export type ComparisonClaim = {
  [Id in ComparisonClaimId]: { readonly id: Id } & ValuesOf<Id>
}[ComparisonClaimId]

/** Translates claims, and joins them into one text. */
export const formatComparisonClaims = (...claims: readonly ComparisonClaim[]): string =>
  joinSentences(...claims.map((claim) => SENTENCES[claim.id](claim as never)))

type OfServer = { readonly server: ServerId }
type InTerm = OfServer & { readonly term: number }
type Succession = InTerm & { readonly oldLeader: ServerId }
type Count = { readonly count: number }
/** A duration in whole milliseconds. */
type Outage = { readonly ms: number }
type Changed = { readonly settings: Partial<Settings> }

/** A way in which the states of two runs can differ. */
export type Aspect = ServerDiffField | 'links' | 'network' | 'messages'

const nameServer = <T extends OfServer>(values: T) => ({ ...values, server: formatNodeName(values.server) })
const nameLeader = ({ server, term }: InTerm) => ({ leader: formatNodeName(server), term })
const nameLeaders = (values: Succession) => ({
  ...nameLeader(values),
  oldLeader: formatNodeName(values.oldLeader),
})

/** The wording of each claim, by its ID. Times are in µs. */
export const SENTENCES = {
  // Safety, and the end of a run
  isViolated: ({ property }: { readonly property: SafetyPropertyId }) =>
    t('{property} is violated.', { property: SAFETY_PROPERTY_TEXT[property].name }),
  hasEnded: ({ at }: { readonly at: number }) =>
    t(/* id: comparedRunEnded */ 'This run ended at {time}.', { time: describeDuration(at) }),
  bothHaveEnded: () => t('Both runs have ended.'),

  // Who leads
  hasNoLeader: () => t('There is no leader now.'),
  isLeader: (values: InTerm) => t('{leader} is leader in term {term}.', nameLeader(values)),
  remainsLeader: ({ server }: OfServer) =>
    t(/* id: remainsLeader */ '{leader} remains leader.', { leader: formatNodeName(server) }),
  becomesLeader: (values: InTerm) =>
    t(/* id: becomesLeader */ '{leader} becomes leader in term {term}.', nameLeader(values)),
  isReelected: (values: InTerm) => t('{leader} is reelected in term {term}.', nameLeader(values)),
  leadsUnnoticed: (values: Succession) =>
    t('{leader} is leader in term {term}, but {oldLeader} does not know it yet.', nameLeaders(values)),
  deposes: (values: Succession) =>
    t('{leader} wins the election in term {term}, so {oldLeader} steps down.', nameLeaders(values)),
  stillBelieves: (values: OfServer) =>
    t('{server} still believes that it is the leader.', nameServer(values)),
  knowsItIsDeposed: (values: OfServer) =>
    t('{server} knows that it is no longer the leader.', nameServer(values)),

  // What became of a leader
  stepsDownForTerm: (values: InTerm & { readonly sender: ServerId }) =>
    t(/* id: stepsDownForTerm */ '{server} sees term {term} from {sender} and steps down.', {
      ...nameServer(values),
      sender: formatNodeName(values.sender),
    }),
  stepsDown: (values: OfServer) => t(/* id: stepsDownSummary */ '{server} steps down.', nameServer(values)),
  crashes: (values: OfServer) => t('{server} crashes.', nameServer(values)),
  isPaused: (values: OfServer) => t('{server} is paused.', nameServer(values)),
  hasHadNoLeader: ({ ms }: Outage) =>
    t('The cluster has had no leader for {duration}.', { duration: `${ms} ms` }),
  hadNoLeader: ({ ms }: Outage) =>
    t(/* id: hadNoLeader */ 'The cluster had no leader for {duration}.', { duration: `${ms} ms` }),

  // How this run differs from the other
  noDifference: () => t('No difference yet.'),
  committed: ({ count }: Count) =>
    t(
      /* id: committedCount */ '{count, plural, =0 {No entries are} one {# entry is} other {# entries are}} committed.',
      { count },
    ),
  onlyCommitted: ({ count }: Count) =>
    t('Only {count, plural, one {# entry is} other {# entries are}} committed.', { count }),
  isInTerm: (values: InTerm) => t('{server} is in term {term}.', nameServer(values)),
  isStillInTerm: (values: InTerm) => t('{server} is still in term {term}.', nameServer(values)),
  hasState: (values: OfServer & { readonly state: 'up' | 'down' | 'paused' | 'missing' }) =>
    t(
      '{state, select, up {{server} is up.} down {{server} is down.} paused {{server} is paused.} other {There is no {server}.}}',
      nameServer(values),
    ),
  hasEntries: (values: OfServer & Count) =>
    t('{server} has {count, plural, =0 {no entries} one {# entry} other {# entries}}.', nameServer(values)),
  hasOnlyEntries: (values: OfServer & Count) =>
    t('{server} has only {count, plural, one {# entry} other {# entries}}.', nameServer(values)),
  logsDiffer: () => t('The logs differ.'),
  comesLater: ({ gap }: { readonly gap: number }) =>
    t('The outcome so far is the same, but it comes {gap} later.', { gap: describeDuration(gap) }),
  comesEarlier: ({ gap }: { readonly gap: number }) =>
    t('The outcome so far is the same, but it comes {gap} earlier.', { gap: describeDuration(gap) }),
  onlyTimingDiffers: () => t('So far, only the timing differs.'),
  onlyDetailsDiffer: ({ aspect }: { readonly aspect: keyof typeof DETAILS }) =>
    t(/* id: onlyDetailsDiffer */ 'Only details differ, such as {detail}.', { detail: DETAILS[aspect] }),
  lookTheSame: () => t('Both runs now look the same.'),
  noFurtherDifferences: () => t('No further differences so far. Keep playing to look for more.'),

  // The ≠ signs
  serverDiffers: ({ fields }: OfServer & { readonly fields: readonly ServerDiffField[] }) =>
    t('Differences: {aspects}', { aspects: formatList(fields.map((field) => FIELD_LABELS[field])) }),
  linkDiffers: (_: { readonly link: readonly [ServerId, ServerId] }) =>
    t(/* id: linkCutInOneRun */ 'This link is cut in only one of the two runs.'),

  // What the user has changed
  staysUnchanged: () => t('This side stays unchanged.'),
  hasNoChange: () => t('Try a change here.'),
  shareSeed: () => t('Both runs use the same clock and random seed.'),
  changeCount: ({ count }: Count) => t('{count} changes', { count }),
  startsWith: ({ settings }: Changed) =>
    t('From the start: {settings}', { settings: describeSettingsChange(settings) }),
  keepsSettings: ({ settings }: Changed) => describeSettingsChange(settings),
  adds: ({ at, act }: ScriptItem) =>
    act.kind === 'Change'
      ? t('From {time}: {settings}', {
          time: describeDuration(at),
          settings: describeSettingsChange(act.settings),
        })
      : t(/* id: whatIfChange */ 'At {time}: {event}', {
          time: describeDuration(at),
          event: describeIntervention(act),
        }),
  removes: ({ at, act }: ScriptItem) =>
    t('Removed (was at {time}): {event}', { time: describeDuration(at), event: describeIntervention(act) }),
  whatIfSettings: ({ settings }: Changed) => formatSettingsQuestion(settings),
  whatIfIntervention: ({ act }: ScriptItem) =>
    act.kind === 'Change' ? formatSettingsQuestion(act.settings) : formatInterventionQuestion(act),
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

/** A phrase for each minor difference, most significant first. The other aspects have sentences of their own. */
export const DETAILS = {
  links: t('cut links'),
  stall: t('a stalled disk'),
  site: t('the servers’ sites'),
  network: t('the network layout'),
  members: t('cluster membership'),
  snapshot: t('snapshots'),
  role: t('the servers’ roles'),
  vote: tInContext('difference', 'votes'),
  lastApplied: t('which entries have been applied'),
  commitIndex: t('what servers know to be committed'),
  cache: t('which entries have been flushed'),
  disk: t('disk latency'),
  clock: t('clock rate'),
  timer: t('election timers'),
  peers: t('what the leader knows'),
  messages: t('messages in flight'),
} as const satisfies Record<Exclude<Aspect, 'presence' | 'state' | 'term'>, string>

const FIELD_LABELS: Readonly<Record<ServerDiffField, string>> = {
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
