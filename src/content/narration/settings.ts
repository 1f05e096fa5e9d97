import type { Micros } from '#core/base/ids.ts'
import type { BugId } from '#core/bugs/bugs.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { BUG_REQUIREMENTS } from '#core/scenario/bugs/requirements.ts'
import { SETTING_TABLE } from '#core/scenario/settings/table.ts'
import type { NetworkLinkSettings, Settings } from '#core/simulation/model/settings.ts'
import { describeDuration } from './sentence.ts'

type SettingKey = keyof Settings

/** Probabilities are stored in parts per million. */
const PPM_PER_PERCENT = 10_000

/** The display name of each setting, except the bug switches. */
const SETTING_NAMES: Readonly<Record<Exclude<SettingKey, BugId>, string>> = {
  electionTimeoutMin: t('shortest election timeout'),
  electionTimeoutMax: t('longest election timeout'),
  heartbeatInterval: t('heartbeat interval'),
  rpcTimeout: t('RPC timeout'),
  maxEntries: t('entries per message'),
  backUp: t('nextIndex backtracking'),
  latencyMin: t('shortest latency'),
  latencyMax: t('longest latency'),
  loss: t('loss'),
  duplicate: t('duplication'),
  reorder: t('reordering'),
  clientRate: t('commands per second'),
  clientTimeout: t('client timeout'),
  clientBackoff: t('client backoff'),
  clientPatience: t('client patience'),
  noOp: t('no-op'),
  preVote: 'PreVote',
  checkQuorum: 'CheckQuorum',
  snapshotAt: t('snapshots'),
  snapshotChunk: t('snapshot chunk size'),
  membership: t('membership changes'),
  changeAfterOwnEntry: t('commit before changing members'),
  catchUp: t('new servers catch up first'),
  sessions: t('sessions'),
  mostSessions: t('session limit'),
  reads: t('reads'),
  followerReads: t('follower reads'),
  batchDelay: t('batching'),
  pipeline: t('pipelining'),
  parallelWrite: t('parallel writes'),
  diskLatency: t('disk latency'),
  heartbeatsBypassDisk: t('heartbeats bypass the disk'),
  replyBeforeFsync: t('reply before fsync'),
  flushDelay: t('flush delay'),
  retainedEntries: t('retained entries'),
}

const hasDisplayName = (name: SettingKey): name is keyof typeof SETTING_NAMES =>
  Object.hasOwn(SETTING_NAMES, name)

/** Lists settings with their values, as in `loss 5%, heartbeat interval 50.0 ms`. An empty object gives "nothing". */
export function describeSettingsChange(settings: Partial<Settings>): string {
  const names = (Object.keys(settings) as SettingKey[]).filter((name) => settings[name] !== undefined)
  if (names.length === 0) return t('nothing')
  return joinPhrases(...names.map((name) => describeSetting(name, settings)))
}

function describeSetting(name: SettingKey, settings: Partial<Settings>): string {
  if (hasDisplayName(name))
    return t('{setting} {value}', { setting: SETTING_NAMES[name], value: formatValue(name, settings) })
  // Any other setting is a bug switch, which is described by the rule that it breaks.
  const rule = BUG_REQUIREMENTS[name]
  return settings[name]
    ? t(/* id: bugTurnedOn */ 'the rule “{rule}” is broken', { rule })
    : t('the rule “{rule}” is enforced', { rule })
}

/** Describes a network link's own settings or, for `null`, says that it uses the cluster's settings again. */
export function describeLinkSettings(settings: NetworkLinkSettings | null): string {
  return settings === null ? t('back to the cluster’s settings') : describeSettingsChange(settings)
}

/** Formats a setting's value with its unit. For a few counts, 0 turns the feature or limit off. */
function formatValue(name: SettingKey, settings: Partial<Settings>): string {
  const value = settings[name]
  if (typeof value === 'boolean') return value ? t('on') : t('off')
  const kind = SETTING_TABLE.find(({ key }) => key === name)?.kind
  if (kind === 'time') return describeDuration(value as Micros)
  if (kind === 'chance') return `${(value as number) / PPM_PER_PERCENT}%`
  switch (name) {
    case 'snapshotAt':
      return settings.snapshotAt === 0
        ? t('off')
        : t('after {count, plural, one {# entry} other {# entries}}', { count: value as number })
    case 'snapshotChunk':
      return settings.snapshotChunk === 0 ? t('unlimited') : `${settings.snapshotChunk}`
    case 'pipeline':
      return settings.pipeline === 0 ? t('off') : t('{count} in flight', { count: value as number })
    case 'membership':
      return MEMBERSHIP_MODE_TEXT[settings.membership as Settings['membership']]
    case 'reads':
      return READ_MODE_TEXT[settings.reads as Settings['reads']]
    case 'followerReads':
      return FOLLOWER_READ_MODE_TEXT[settings.followerReads as Settings['followerReads']]
    case 'backUp':
      return settings.backUp === 'one' ? t('one entry at a time') : t('one term at a time')
    default:
      return `${value}`
  }
}

const MEMBERSHIP_MODE_TEXT: Readonly<Record<Settings['membership'], string>> = {
  single: t('one at a time'),
  joint: t('by joint consensus'),
  jump: t('all at once'),
}

const READ_MODE_TEXT: Readonly<Record<Settings['reads'], string>> = {
  log: t('through the log'),
  readIndex: t('by ReadIndex'),
  lease: t('by lease'),
  local: t('without a check'),
}

const FOLLOWER_READ_MODE_TEXT: Readonly<Record<Settings['followerReads'], string>> = {
  off: t('off'),
  readIndex: READ_MODE_TEXT.readIndex,
  stale: t('stale'),
}

/** Formats a clock rate given in thousandths as a factor: 1500 becomes `1.5×`. */
export const formatClockRate = (rate: number): string => `${rate / 1000}×`
