import { t } from '../../i18n/translate.ts'
import {
  BREAKABLE_RULE_TRAITS,
  BREAKABLE_RULES,
  type BreakableRuleName,
  type RuleHarm,
} from '../../raft/model/breakable-rules.ts'
import type { PaperSection } from '../../raft/model/facts.ts'
import type { RuleId } from '../../raft/model/rules.ts'
import type { Settings } from '../../simulation/model/settings.ts'
import { BREAKABLE_RULE_TEXT, type MistakeText } from './breakable-rules.ts'
import type { SettingKey } from './definition.ts'
import { findUnsafeSettingKeys } from './unsafe-settings.ts'

/** The name of an unsafe Raft variant on the command line. */
export type UnsafeVariantId =
  | BreakableRuleName
  | 'jump-between-configurations'
  | 'change-before-own-entry'
  | 'read-locally'
  | 'stale-follower-reads'
  | 'drifting-clocks'
  | 'reply-before-fsync'
  | 'no-sessions'

/** A deliberate deviation from Raft that the user can enable to see which guarantee breaks. */
export interface UnsafeRaftVariant extends MistakeText {
  /** The identifier used on the command line. Never change it. */
  readonly id: UnsafeVariantId
  /** The setting that controls this unsafe Raft variant. */
  readonly key: SettingKey
  readonly harm: RuleHarm
  /** The rules of the Algorithm panel that it breaks. */
  readonly rules: readonly RuleId[]
  /** Other rules whose outcome it can change. */
  readonly alsoAffects?: readonly RuleId[]
  /** The section of the paper or thesis that forbids the variant or covers the affected feature. */
  readonly rule: PaperSection
  /** The setting values that turn the unsafe behavior on. */
  readonly unsafeSettings: Partial<Settings>
  /** The setting values that turn the unsafe behavior off. */
  readonly safeSettings: Partial<Settings>
  /** Set if the variant is unsafe only when the servers' clocks run at different rates. */
  readonly needsClockDrift?: true
}

/**
 * The unsafe Raft variants that result from ordinary membership, read, disk or session settings, such as local
 * reads.
 */
const UNSAFE_EXTENSIONS: readonly UnsafeRaftVariant[] = [
  {
    id: 'jump-between-configurations',
    harm: 'safety',
    rules: ['membership.overlap'],
    requirement: t('Keep old and new majorities overlapping'),
    key: 'membership',
    label: t('Jump between configurations'),
    about: t(
      'All members change at once. The old and the new members can each form a majority of their own.',
    ),
    rule: '§6',
    unsafeSettings: { membership: 'jump' },
    safeSettings: { membership: 'single' },
  },
  {
    id: 'change-before-own-entry',
    harm: 'safety',
    rules: ['membership.ownEntry'],
    requirement: t('Commit an entry in the new term before changing members'),
    key: 'changeAfterOwnEntry',
    label: t('Change members before the first commit'),
    about: t(
      'A new leader’s membership change can be committed by a majority that does not overlap that of an earlier change (a bug found in 2015).',
    ),
    rule: '2015 erratum',
    unsafeSettings: { membership: 'single', changeAfterOwnEntry: false },
    safeSettings: { changeAfterOwnEntry: true },
  },
  {
    id: 'read-locally',
    harm: 'safety',
    rules: ['read.confirm'],
    requirement: t('Confirm leadership before serving a read'),
    key: 'reads',
    label: t('Answer reads locally'),
    about: t(
      'A leader serves reads without checking with the other servers. If it has been deposed or was just elected, the value can be stale.',
    ),
    rule: 'Thesis §6.4',
    unsafeSettings: { reads: 'local' },
    safeSettings: { reads: 'log' },
  },
  {
    id: 'stale-follower-reads',
    harm: 'safety',
    rules: ['read.askLeader'],
    requirement: t('Get a readIndex from the leader before serving a follower read'),
    key: 'followerReads',
    label: t('Stale follower reads'),
    about: t(
      'A follower serves reads without checking with the leader. If the follower is behind or cut off, the value can be stale.',
    ),
    rule: 'Thesis §6.4',
    unsafeSettings: { followerReads: 'stale' },
    safeSettings: { followerReads: 'readIndex' },
  },
  {
    id: 'drifting-clocks',
    harm: 'safety',
    rules: [],
    alsoAffects: ['read.lease'],
    requirement: t('Use leases only with clocks that run at the same rate'),
    key: 'reads',
    label: t('Lease with drifting clocks'),
    about: t(
      'If the leader’s clock is slow, its lease lasts too long. To see this, change the speed of a server’s clock.',
    ),
    rule: 'Thesis §6.4.1',
    unsafeSettings: { reads: 'lease' },
    safeSettings: { reads: 'log' },
    needsClockDrift: true,
  },
  {
    id: 'reply-before-fsync',
    harm: 'safety',
    rules: ['server.persist'],
    requirement: t('Sync entries to disk before acknowledging them'),
    key: 'replyBeforeFsync',
    label: t('Reply before fsync'),
    about: t(
      'Servers acknowledge entries that are only in the page cache. A power failure can then erase a committed write.',
    ),
    rule: 'Fig. 2',
    unsafeSettings: { replyBeforeFsync: true },
    safeSettings: { replyBeforeFsync: false },
  },
  {
    id: 'no-sessions',
    harm: 'safety',
    rules: ['session.duplicate'],
    requirement: t('Detect repeated commands with client sessions'),
    key: 'sessions',
    label: t('No client sessions'),
    about: t('If a reply is lost, the client retries the command, which can then be applied twice.'),
    rule: '§8',
    unsafeSettings: { sessions: false },
    safeSettings: { sessions: true },
  },
]

/** All unsafe variants: the breakable rules, followed by the unsafe membership, read and session settings. */
export const UNSAFE_RAFT_VARIANTS: readonly UnsafeRaftVariant[] = [
  ...BREAKABLE_RULES.map((key): UnsafeRaftVariant => {
    const { name: id, section: rule, harm, rules, alsoAffects = [] } = BREAKABLE_RULE_TRAITS[key]
    const { label, requirement, about } = BREAKABLE_RULE_TEXT[key]
    const settings = { unsafeSettings: { [key]: true }, safeSettings: { [key]: false } }
    return { id, key, label, requirement, about, rule, harm, rules, alsoAffects, ...settings }
  }),
  ...UNSAFE_EXTENSIONS,
]

/** Returns the variants that show what goes wrong without a rule of the Algorithm panel. */
export const listVariantsBreakingRule = (id: RuleId): readonly UnsafeRaftVariant[] =>
  UNSAFE_RAFT_VARIANTS.filter(({ rules }) => rules.includes(id))

/** Whether a variant can change the outcome of a rule of the Algorithm panel. */
export const affectsRule = ({ rules, alsoAffects = [] }: UnsafeRaftVariant, id: RuleId): boolean =>
  rules.includes(id) || alsoAffects.includes(id)

/**
 * Whether the settings enable an unsafe Raft variant. `clocks` are the servers' clock rates (1000 is normal).
 */
export function isUnsafeVariantActive(
  { key, unsafeSettings, needsClockDrift }: UnsafeRaftVariant,
  settings: Settings,
  clocks: readonly number[],
): boolean {
  const keys = Object.keys(unsafeSettings) as SettingKey[]
  if (keys.some((name) => settings[name] !== unsafeSettings[name])) return false
  return needsClockDrift === undefined || findUnsafeSettingKeys(settings, clocks).includes(key)
}

/**
 * Returns the unsafe variants that these settings and clock rates enable. Omits "no client sessions", because
 * sessions are an optional extension that the paper's figures do not use.
 */
export const listActiveUnsafeVariants = (
  settings: Settings,
  clocks: readonly number[],
): readonly UnsafeRaftVariant[] =>
  UNSAFE_RAFT_VARIANTS.filter(
    (variant) => variant.key !== 'sessions' && isUnsafeVariantActive(variant, settings, clocks),
  )
