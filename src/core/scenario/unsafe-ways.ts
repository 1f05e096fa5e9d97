import type { PaperSection } from '../raft/facts.ts'
import { BREAKABLE_RULES } from '../raft/settings.ts'
import type { Settings } from '../simulation/settings.ts'
import type { SettingKey } from './setting-row.ts'
import { BREAKABLE_RULE_SETTINGS } from './settings-table-breakable.ts'

/** One way to break what Raft promises. */
export interface UnsafeRaftVariant {
  /** As commands name it. Never changed. */
  readonly id: string
  /** The setting that decides it. */
  readonly key: SettingKey
  readonly label: string
  /** What it breaks, in one line. */
  readonly about: string
  /** Where it is forbidden, or its cure described; or what it belongs to, if the rule against it is younger. */
  readonly rule: PaperSection
  /** What breaks it. */
  readonly unsafeSettings: Partial<Settings>
  /** What keeps it. */
  readonly safeSettings: Partial<Settings>
  /** Settings alone do not break it: the servers' clocks must run apart, too. */
  readonly needsClockDrift?: true
}

/** Ways of doing things beyond §5 that are unsafe; each is a value of a setting with other uses. */
const UNSAFE_EXTENSIONS: readonly UnsafeRaftVariant[] = [
  {
    id: 'jump-between-configurations',
    key: 'membership',
    label: 'Jump between configurations',
    about: 'All members change at once. The old and the new members can each form a majority of their own.',
    rule: '§6',
    unsafeSettings: { membership: 'jump' },
    safeSettings: { membership: 'single' },
  },
  {
    id: 'change-before-own-entry',
    key: 'changeAfterOwnEntry',
    label: 'Change members before the first commit',
    about:
      'A new leader’s change and an older one can rely on majorities that do not overlap (found in 2015).',
    rule: 'D 4.1',
    unsafeSettings: { membership: 'single', changeAfterOwnEntry: false },
    safeSettings: { changeAfterOwnEntry: true },
  },
  {
    id: 'read-locally',
    key: 'reads',
    label: 'Answer reads locally',
    about:
      'A leader answers without asking the others. If it has been deposed, or was just elected, the value can be old.',
    rule: 'D 6.4',
    unsafeSettings: { reads: 'local' },
    safeSettings: { reads: 'log' },
  },
  {
    id: 'drifting-clocks',
    key: 'reads',
    label: 'Lease with drifting clocks',
    about: 'On a slow clock, a lease lasts too long. To see it, give one server a clock of its own.',
    rule: 'D 6.4.1',
    unsafeSettings: { reads: 'lease' },
    safeSettings: { reads: 'log' },
    needsClockDrift: true,
  },
  {
    id: 'no-sessions',
    key: 'sessions',
    label: 'No client sessions',
    about: 'A command whose answer is lost is sent again, and can be applied twice.',
    rule: '§8',
    unsafeSettings: { sessions: false },
    safeSettings: { sessions: true },
  },
]

/** Every way there is. */
export const UNSAFE_RAFT_VARIANTS: readonly UnsafeRaftVariant[] = [
  ...BREAKABLE_RULE_SETTINGS.map(({ key, label, about, rule }): UnsafeRaftVariant => {
    const id = key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)
    return { id, key, label, about, rule, unsafeSettings: { [key]: true }, safeSettings: { [key]: false } }
  }),
  ...UNSAFE_EXTENSIONS,
]

/** Whether the settings, and the clocks where they matter, break it. */
export function isUnsafeVariantActive(
  { key, unsafeSettings, needsClockDrift }: UnsafeRaftVariant,
  settings: Settings,
  clocks: readonly number[],
): boolean {
  const keys = Object.keys(unsafeSettings) as SettingKey[]
  if (keys.some((one) => settings[one] !== unsafeSettings[one])) return false
  return needsClockDrift === undefined || findUnsafeSettingKeys(settings, clocks).includes(key)
}

/** The broken ones. Having no sessions is left out: they are an addition to the paper's rules, and off in all its figures. */
export const listActiveUnsafeVariants = (
  settings: Settings,
  clocks: readonly number[],
): readonly UnsafeRaftVariant[] =>
  UNSAFE_RAFT_VARIANTS.filter(
    (variant) => variant.key !== 'sessions' && isUnsafeVariantActive(variant, settings, clocks),
  )

/** The settings that break Raft's promises. `clocks` are the servers' rates, in thousandths. */
export function findUnsafeSettingKeys(
  settings: Settings,
  clocks: readonly number[] = [],
): (keyof Settings)[] {
  const { membership, changeAfterOwnEntry, reads } = settings
  const found: (keyof Settings)[] = BREAKABLE_RULES.filter((rule) => settings[rule])
  if (membership === 'jump') found.push('membership')
  // Joint consensus does not need this rule: every leader needs a majority of the old members too.
  if (membership === 'single' && !changeAfterOwnEntry) found.push('changeAfterOwnEntry')
  if (reads === 'local' || (reads === 'lease' && differ(clocks))) found.push('reads')
  return found
}

const differ = (clocks: readonly number[]): boolean => Math.min(...clocks) < Math.max(...clocks)
