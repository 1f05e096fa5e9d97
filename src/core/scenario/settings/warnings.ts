import { micros } from '../../base/ids.ts'
import type { BugId } from '../../bugs/bugs.ts'
import { BUG_IDS, BUG_TRAITS, type BugHarm } from '../../bugs/bugs.ts'
import { BUG_DEFINITIONS } from '../../bugs/definitions.ts'
import { joinSentences } from '../../i18n/join.ts'
import { t } from '../../i18n/translate.ts'
import type { Settings } from '../../simulation/model/settings.ts'
import {
  CLIENT_IDS,
  FLAT_TOPOLOGY,
  getSiteLatency,
  type Topology,
  toLatencyRange,
} from '../../simulation/model/topology.ts'
import { findUnsafeSettingKeys } from '../../simulation/model/unsafe-settings.ts'
import { BUG_TEXT } from '../bugs/text.ts'
import type { SettingKey } from './definition.ts'

/**
 * Returns warnings about risky settings, most serious first. Such settings are still allowed, because an
 * unstable cluster is instructive. `clocks` are the servers' clock rates (1000 is normal).
 */
export function findSettingsWarnings(
  settings: Settings,
  clocks: readonly number[] = [],
  topology: Topology = FLAT_TOPOLOGY,
): SettingsWarning[] {
  const slowest = findSlowestSitePair(topology)
  if (slowest === null) return listWarnings(settings, clocks, maxLatency(settings))
  // The sites replace the cluster-wide latency. The warnings that do not hold without latency are due to them.
  const instant = listWarnings({ ...settings, ...toLatencyRange(micros(0)) }, clocks, 0)
  const { latency } = slowest
  const cause = describeSiteLatency(slowest.site, slowest.other, latency)
  return listWarnings(
    { ...settings, ...toLatencyRange(latency) },
    clocks,
    maxClientLatency(settings, topology),
  ).map((warning) =>
    instant.some(({ keys }) => keys.join() === warning.keys.join())
      ? warning
      : {
          ...warning,
          keys: warning.keys.filter((key) => key !== 'latencyMax'),
          sentence: joinSentences(cause, warning.sentence),
          isAboutSites: true,
        },
  )
}

function describeSiteLatency(first: string, second: string, time: number): string {
  const [site, other, latency] = [t(first), t(second), ms(time)]
  return first === second
    ? t('The latency within {site} is {latency}.', { site, latency })
    : t(/* id: siteLatencyWarning */ 'The latency between {site} and {other} is {latency}.', {
        site,
        other,
        latency,
      })
}

/** Returns the sites of the two servers with the longest latency between them, or `null` if there are none. */
function findSlowestSitePair({ sites, latencies }: Topology) {
  const pairs = sites.flatMap((a, i) =>
    sites.flatMap((b, j) =>
      a.servers.some((id) => b.servers.some((peer) => peer !== id))
        ? [{ site: a.name, other: b.name, latency: latencies[i]?.[j] ?? micros(0) }]
        : [],
    ),
  )
  return pairs.sort((a, b) => b.latency - a.latency)[0] ?? null
}

/** Returns the longest time that a message between a client and a server can take, in µs. */
function maxClientLatency(settings: Settings, topology: Topology): number {
  const servers = topology.sites.flatMap((site) => site.servers)
  const means = CLIENT_IDS.flatMap((client) => servers.map((id) => getSiteLatency(topology, client, id)))
  return Math.max(
    ...means.map((mean) => (mean === null ? maxLatency(settings) : toLatencyRange(mean).latencyMax)),
  )
}

function listWarnings(
  settings: Settings,
  clocks: readonly number[],
  clientLatency: number,
): SettingsWarning[] {
  return [
    ...unsafeWarnings(settings, clocks),
    ...rangeWarnings(settings),
    ...electionWarnings(settings),
    ...timeoutWarnings(settings, clientLatency),
    ...lossWarnings(settings),
    ...memberWarnings(settings),
    ...snapshotWarnings(settings),
    ...clientWarnings(settings),
    ...diskWarnings(settings),
  ]
}

function* rangeWarnings(settings: Settings): Generator<SettingsWarning> {
  const { electionTimeoutMin, electionTimeoutMax, latencyMin, latencyMax } = settings
  if (electionTimeoutMin > electionTimeoutMax) {
    yield {
      keys: ['electionTimeoutMin', 'electionTimeoutMax'],
      sentence: t(
        'The shortest election timeout ({min}) is longer than the longest ({max}). Every server waits exactly {min}.',
        { min: ms(electionTimeoutMin), max: ms(electionTimeoutMax) },
      ),
    }
  }
  if (latencyMin > latencyMax) {
    yield {
      keys: ['latencyMin', 'latencyMax'],
      sentence: t(
        'The shortest latency ({min}) is longer than the longest ({max}). Every message takes {min} to arrive.',
        { min: ms(latencyMin), max: ms(latencyMax) },
      ),
    }
  }
}

/**
 * Returns warnings about timings that prevent a stable leader, which needs broadcastTime ≪ electionTimeout
 * (§5.6).
 */
function* electionWarnings(settings: Settings): Generator<SettingsWarning> {
  const { electionTimeoutMin: shortest, heartbeatInterval: heartbeat } = settings
  const longest = Math.max(shortest, settings.electionTimeoutMax)
  const latency = maxLatency(settings)
  const jitter = latency - settings.latencyMin
  if (heartbeat >= shortest) {
    yield {
      keys: ['heartbeatInterval', 'electionTimeoutMin'],
      sentence: t(
        /* id: slowHeartbeatWarning */ 'Heartbeats are sent every {interval}, but the shortest election timeout is {timeout}. Followers are likely to depose a healthy leader.',
        { interval: ms(heartbeat), timeout: ms(shortest) },
      ),
    }
  } else if (heartbeat + jitter >= shortest) {
    yield {
      keys: ['heartbeatInterval', 'latencyMax', 'electionTimeoutMin'],
      sentence: t(
        'Heartbeats can arrive {gap} apart, but the shortest election timeout is {timeout}. Sometimes a follower will depose a healthy leader.',
        { gap: ms(heartbeat + jitter), timeout: ms(shortest) },
      ),
    }
  }
  if (longest - shortest < latency) {
    const cause =
      longest === shortest
        ? t('All election timeouts are {timeout}, and a message can take {latency} to arrive.', {
            timeout: ms(shortest),
            latency: ms(latency),
          })
        : t(
            'All election timeouts are between {min} and {max}, and a message can take {latency} to arrive.',
            {
              min: ms(shortest),
              max: ms(longest),
              latency: ms(latency),
            },
          )
    yield {
      keys: ['electionTimeoutMin', 'electionTimeoutMax', 'latencyMax'],
      sentence: joinSentences(
        cause,
        t('Servers start elections together and split the vote, perhaps forever.'),
      ),
    }
  }
  const round = 2 * latency
  if (round >= shortest) {
    yield {
      keys: ['latencyMax', 'electionTimeoutMin'],
      sentence: t(
        /* id: slowVoteWarning */ 'A vote can take {roundTrip} to arrive, but the shortest election timeout is {timeout}. An election can time out before any candidate wins.',
        { roundTrip: ms(round), timeout: ms(shortest) },
      ),
    }
  } else if (3 * round > shortest) {
    yield {
      keys: ['latencyMax', 'electionTimeoutMin'],
      sentence: t(
        'A round trip can take {roundTrip}. The shortest election timeout is {timeout}, but it should be several times the round-trip time (§5.6).',
        { roundTrip: ms(round), timeout: ms(shortest) },
      ),
    }
  }
}

function* timeoutWarnings(settings: Settings, clientLatency: number): Generator<SettingsWarning> {
  const { rpcTimeout, clientTimeout, clientPatience, diskLatency, sessions } = settings
  const round = 2 * maxLatency(settings)
  if (rpcTimeout < round + diskLatency) {
    yield {
      keys: diskLatency > 0 ? ['rpcTimeout', 'latencyMax', 'diskLatency'] : ['rpcTimeout', 'latencyMax'],
      sentence: t(
        'Requests are resent after {timeout}, but a reply can take {duration}. Many requests are sent twice unnecessarily.',
        { timeout: ms(rpcTimeout), duration: ms(round + diskLatency) },
      ),
    }
  }
  const command = round + 2 * clientLatency
  if (clientTimeout < command) {
    yield {
      keys: ['clientTimeout', 'latencyMax'],
      sentence: joinSentences(
        t('Clients try another server after {timeout}, but a command can take {duration} to complete.', {
          timeout: ms(clientTimeout),
          duration: ms(command),
        }),
        sessions ? t('Some commands are sent twice unnecessarily.') : t('Some commands are applied twice.'),
      ),
    }
  }
  if (clientPatience < clientTimeout) {
    yield {
      keys: ['clientPatience', 'clientTimeout'],
      sentence: t(
        'Clients give up on a command after {patience}, before the {timeout} client timeout expires. They never retry a request that gets no reply.',
        { patience: ms(clientPatience), timeout: ms(clientTimeout) },
      ),
    }
  }
}

function lossWarnings({ loss }: Settings): SettingsWarning[] {
  if (loss < 300_000) return []
  const sentence =
    loss >= 1_000_000
      ? t(/* id: totalLossWarning */ 'Every message is lost, so no server can get votes from others.')
      : t(
          '{percent}% of all messages are lost. Healthy leaders are often deposed because their heartbeats do not arrive.',
          { percent: loss / 10_000 },
        )
  return [{ keys: ['loss'], sentence }]
}

const maxLatency = ({ latencyMin, latencyMax }: Settings): number => Math.max(latencyMin, latencyMax)

const ms = (time: number): string => `${time / 1000} ms`

/**
 * A user-facing warning about settings that are valid but may misbehave. `keys` lists the settings involved.
 */
export interface SettingsWarning {
  readonly keys: readonly SettingKey[]
  readonly sentence: string
  /** Set if Raft's safety guarantees no longer hold. */
  readonly unsafe?: true
  /** Set if the latency between sites is the cause. */
  readonly isAboutSites?: true
}

const UNSAFE_SETTING_TEXT: Partial<Record<keyof Settings, string>> = {
  membership: t(
    'All members change at once. The old and the new members can each elect a leader in the same term.',
  ),
  changeAfterOwnEntry: t(
    'A new leader changes the configuration too early. The majority for this change might not overlap the majority for an earlier one, so committed entries can be lost.',
  ),
  reads: t(
    /* id: localReadsWarning */ 'A leader serves reads without checking with the other servers. If it has been deposed or was just elected, it can return stale values.',
  ),
  followerReads: t(
    'Followers serve reads without checking with the leader. A follower that is behind or cut off can return stale values.',
  ),
}

/**
 * Warns about bugs and unsafe settings. `clocks` are the servers' clock rates (1000 is normal).
 */
function unsafeWarnings(settings: Settings, clocks: readonly number[]): SettingsWarning[] {
  const others = findUnsafeSettingKeys(settings, clocks).filter((key) => !(key in BUG_TRAITS))
  return [
    ...BUG_IDS.filter((rule) => settings[rule]).map((rule) => bugWarning(rule, settings)),
    ...others.map((key): SettingsWarning => {
      const isLease = key === 'reads' && settings.reads === 'lease'
      const sentence = isLease ? leaseSentence(clocks) : (UNSAFE_SETTING_TEXT[key] ?? '')
      return { keys: [key], sentence, unsafe: true }
    }),
  ]
}

const HARM_TEXT: Readonly<Record<BugHarm, string>> = {
  safety: t('Raft’s safety guarantees no longer hold.'),
  progress: t('Raft stays safe without this rule, but the cluster can stop making progress.'),
  none: t('Raft stays safe without this rule.'),
}

function bugWarning(rule: BugId, settings: Settings): SettingsWarning {
  const { harm } = BUG_TRAITS[rule]
  const { warning = HARM_TEXT[harm] } = BUG_TEXT[rule]
  const sentence = joinSentences(warning, noEffectNote(rule, settings))
  return { keys: [rule], sentence, ...(harm === 'safety' && { unsafe: true }) }
}

/** Explains why a bug has no effect under the current settings. Returns '' if it can have one. */
function noEffectNote(rule: BugId, { reads, followerReads, snapshotAt }: Settings): string {
  const { needs } = BUG_DEFINITIONS[rule]
  if (needs === 'reads' && reads !== 'readIndex' && reads !== 'lease' && followerReads !== 'readIndex')
    return t('This has no effect unless reads use ReadIndex or a lease.')
  if (needs === 'lease' && reads !== 'lease') return t('Reads are affected only if they use a lease.')
  if (needs === 'followerReads' && followerReads !== 'readIndex')
    return t('This has no effect unless followers serve reads with a readIndex.')
  return needs === 'snapshots' && snapshotAt === 0 ? t('This has no effect while snapshots are off.') : ''
}

function leaseSentence(clocks: readonly number[]): string {
  const [slowest, fastest] = [Math.min(...clocks), Math.max(...clocks)]
  return t(
    'Clocks run at {slowest}% to {fastest}% of normal speed. If the leader’s clock is slower than the others, its lease lasts too long, so a deposed leader can return stale values.',
    { slowest: slowest / 10, fastest: fastest / 10 },
  )
}

function memberWarnings({ catchUp }: Settings): SettingsWarning[] {
  if (catchUp) return []
  const sentence = t(
    'A new server can vote immediately, while its log is still empty. Until it catches up, the cluster may tolerate fewer failures than usual.',
  )
  return [{ keys: ['catchUp'], sentence }]
}

function snapshotWarnings({ snapshotAt }: Settings): SettingsWarning[] {
  if (snapshotAt === 0 || snapshotAt >= 5) return []
  const sentence = t(
    'With a snapshot {count, plural, one {after each entry} other {every # entries}}, a follower that misses a message or two may need a whole snapshot.',
    { count: snapshotAt },
  )
  return [{ keys: ['snapshotAt'], sentence }]
}

function* clientWarnings(settings: Settings): Generator<SettingsWarning> {
  const { sessions, mostSessions, clientRate, reads, noOp, batchDelay, clientTimeout } = settings
  if (sessions && mostSessions === 1 && clientRate > 0) {
    const sentence = t(
      'C1 and C2 compete for a single session. Each keeps evicting the other’s session, so commands are abandoned.',
    )
    yield { keys: ['clientRate', 'mostSessions'], sentence }
  }
  if (!noOp && (reads === 'readIndex' || reads === 'lease')) {
    const sentence = t(
      'Without a no-op, a new leader does not know which entries are committed. Reads wait until the first command of its term is committed.',
    )
    yield { keys: ['noOp', 'reads'], sentence }
  } else if (!noOp && settings.followerReads === 'readIndex') {
    const sentence = t(
      'Without a no-op, a new leader cannot provide a readIndex. Follower reads wait until the first command of the leader’s term is committed.',
    )
    yield { keys: ['noOp', 'followerReads'], sentence }
  }
  if (batchDelay >= clientTimeout) {
    const sentence = t(
      'Commands are batched for {delay}, but clients time out after {timeout}. Clients try another server before the batch is sent.',
      { delay: ms(batchDelay), timeout: ms(clientTimeout) },
    )
    yield { keys: ['clientTimeout', 'batchDelay'], sentence }
  }
}

function diskWarnings(settings: Settings): SettingsWarning[] {
  const { diskLatency, electionTimeoutMin, heartbeatInterval, parallelWrite } = settings
  if (diskLatency === 0) {
    const sentence = t(
      'Disk writes take no time, so writing in parallel has no effect unless a server has a slower disk.',
    )
    return parallelWrite ? [{ keys: ['diskLatency', 'parallelWrite'], sentence }] : []
  }
  // The candidate and the voter each write their vote to disk before sending (Figure 2).
  const election = 2 * (diskLatency + maxLatency(settings))
  if (election >= electionTimeoutMin) {
    const sentence = t(
      'Writing a vote to disk takes {latency}, so an election can take {duration}. The shortest election timeout is {timeout}, so an election can time out before any candidate wins.',
      { latency: ms(diskLatency), duration: ms(election), timeout: ms(electionTimeoutMin) },
    )
    return [{ keys: ['electionTimeoutMin', 'diskLatency'], sentence }]
  }
  if (diskLatency < heartbeatInterval) return []
  const sentence = t(
    'A disk write takes {latency}, but heartbeats are sent every {interval}. Acknowledgments wait for writes, so commits are slow.',
    { latency: ms(diskLatency), interval: ms(heartbeatInterval) },
  )
  return [{ keys: ['heartbeatInterval', 'diskLatency'], sentence }]
}
