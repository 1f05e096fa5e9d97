import {
  isUnsafeVariantActive,
  listActiveUnsafeVariants,
  UNSAFE_RAFT_VARIANTS,
} from '../../core/scenario/unsafe-ways.ts'
import { DEFAULT_SETTINGS, type Settings } from '../../core/simulation/settings.ts'
import type { SearchFindingKind } from './finding.ts'
import { FAST_NETWORK_SETTINGS, type SearchFocus } from './guidance.ts'
import type { SearchMoveKind } from './moves.ts'

/** How a way to break Raft is hunted for what comes of it. */
interface SearchHints {
  readonly focus: SearchFocus
  /** What comes of it, where the first thing that can be seen to be wrong is only the breaking itself. */
  readonly symptoms: readonly SearchFindingKind[] | null
  /** Settings without which it seldom matters. They break nothing, and a run takes them mostly. */
  readonly preferredSettings: readonly Partial<Settings>[]
  /** Settings without which something else can be to blame for what it shows. */
  readonly requiredSettings: Partial<Settings>
  /** Moves outside Raft's assumptions, without which nothing goes wrong. */
  readonly extraFaults: readonly SearchMoveKind[]
}

/** A way to break Raft, and how a search goes after it. */
export interface SearchableBug extends SearchHints {
  /** As commands name it. */
  readonly name: string
  /** What is done, in a few words. */
  readonly title: string
  /** The settings that it means. */
  readonly settings: Partial<Settings>
}

const hints = (
  focus: SearchFocus,
  symptoms: SearchHints['symptoms'] = null,
  more: Partial<SearchHints> = {},
): SearchHints => ({
  focus,
  symptoms,
  preferredSettings: [],
  requiredSettings: {},
  extraFaults: [],
  ...more,
})

const TWO_LEADERS: readonly SearchFindingKind[] = ['ElectionSafety']
const LOST_ENTRY: readonly SearchFindingKind[] = ['LeaderCompleteness', 'StateMachineSafety']
const TWO_LEADERS_OR_LOST_ENTRY: readonly SearchFindingKind[] = [...TWO_LEADERS, ...LOST_ENTRY]
const WRONG_RESPONSE: readonly SearchFindingKind[] = ['Linearizability']
/** Without them a put that is applied twice spoils what is read, whatever rule is kept (§8). */
const SESSIONS: Partial<Settings> = { sessions: true }

/** To have no sessions is no broken rule: they are an addition to the paper's, and off in all its figures (D 6.3). */
export const NO_SESSIONS_VARIANT_ID = 'no-sessions'

/** By the names of the ways. One that is missing is hunted for like most. */
export const SEARCH_HINTS_BY_VARIANT: Readonly<Record<string, SearchHints>> = {
  'vote-without-comparing': hints('commitment'),
  'vote-twice': hints('votes', TWO_LEADERS),
  'forget-vote': hints('votes', TWO_LEADERS),
  'forget-term': hints('votes', TWO_LEADERS_OR_LOST_ENTRY),
  'commit-old-terms': hints('commitment', LOST_ENTRY, { preferredSettings: [{ noOp: false }] }),
  'truncate-always': hints('replication', LOST_ENTRY),
  'skip-consistency-check': hints('commitment', ['LogMatching', ...LOST_ENTRY]),
  'count-minority': hints('commitment', TWO_LEADERS_OR_LOST_ENTRY),
  'apply-uncommitted': hints('commitment', ['StateMachineSafety']),
  'read-before-own-entry': hints('reads', WRONG_RESPONSE, {
    preferredSettings: [{ reads: 'readIndex' }, { noOp: false }],
    requiredSettings: SESSIONS,
  }),
  'ignore-snapshot-boundary': hints('snapshots', null, { preferredSettings: [{ snapshotAt: 2 }] }),
  'accept-stale-snapshot': hints('snapshots', null, { preferredSettings: [{ snapshotAt: 2 }] }),
  'keep-old-votes': hints('votes', TWO_LEADERS_OR_LOST_ENTRY),
  'ignore-terms-in-replies': hints('reads', WRONG_RESPONSE, {
    preferredSettings: [{ reads: 'readIndex' }],
    requiredSettings: SESSIONS,
  }),
  'jump-between-configurations': hints('members'),
  'change-before-own-entry': hints('members'),
  'read-locally': hints('reads', WRONG_RESPONSE, { requiredSettings: SESSIONS }),
  'drifting-clocks': hints('reads', WRONG_RESPONSE, {
    preferredSettings: [FAST_NETWORK_SETTINGS],
    requiredSettings: SESSIONS,
    extraFaults: ['SetClock'],
  }),
  [NO_SESSIONS_VARIANT_ID]: hints('retries', ['ExactlyOnce', ...WRONG_RESPONSE]),
}

const FAULTY_DISKS: SearchableBug = {
  name: 'faulty-disks',
  title: 'Disks that forget',
  settings: {},
  ...hints('votes', TWO_LEADERS_OR_LOST_ENTRY, { extraFaults: ['RestartWithout'] }),
}

export const SEARCHABLE_BUGS: readonly SearchableBug[] = [
  ...UNSAFE_RAFT_VARIANTS.map(
    ({ id, label, unsafeSettings }): SearchableBug => ({
      name: id,
      title: label,
      settings: unsafeSettings,
      ...(SEARCH_HINTS_BY_VARIANT[id] ?? hints('commitment')),
    }),
  ),
  FAULTY_DISKS,
]

const FIGURE_3: readonly SearchFindingKind[] = [
  'ElectionSafety',
  'LeaderAppendOnly',
  'LogMatching',
  'LeaderCompleteness',
  'StateMachineSafety',
]

export const findBugByName = (name: string): SearchableBug | undefined =>
  SEARCHABLE_BUGS.find((bug) => bug.name === name)

const bugsNamed = (names: readonly string[]): SearchableBug[] =>
  SEARCHABLE_BUGS.filter(({ name }) => names.includes(name))

/** Those that these settings bring about by themselves. */
export const bugsEnabledBy = (settings: Settings): SearchableBug[] =>
  bugsNamed(
    UNSAFE_RAFT_VARIANTS.filter((variant) => isUnsafeVariantActive(variant, settings, [])).map(
      ({ id }) => id,
    ),
  )

/** The broken rules of a cluster whose clocks run at these rates, in thousandths. */
export const listActiveBugs = (settings: Settings, clocks: readonly number[]): SearchableBug[] =>
  bugsNamed(listActiveUnsafeVariants(settings, clocks).map(({ id }) => id))

/** A new cluster in which just these are broken. */
export const settingsWithBugs = (bugs: readonly SearchableBug[]): Settings =>
  Object.assign(
    { ...DEFAULT_SETTINGS },
    ...bugs.map(({ requiredSettings }) => requiredSettings),
    ...bugs.map(({ settings }) => settings),
  ) as Settings

/** What shows best that these are broken; `null` if anything does. */
export function expectedViolationKinds(bugs: readonly SearchableBug[]): readonly SearchFindingKind[] | null {
  const [only, ...others] = bugs
  if (only === undefined || others.length === 0) return only?.symptoms ?? null
  // With several broken, anything would mostly be that a rule was broken, not what comes of it.
  return [...new Set(bugs.flatMap(({ symptoms }) => symptoms ?? FIGURE_3))]
}
