import type { Settings } from '../simulation/settings.ts'
import { extensionWarnings, type SettingsWarning, unsafeWarnings } from './rule-warnings.ts'

/**
 * Returns warnings about risky settings, most serious first. Such settings are still allowed, because an
 * unstable cluster is instructive. `clocks` are the servers' clock rates (1000 is normal).
 */
export function findSettingsWarnings(settings: Settings, clocks: readonly number[] = []): SettingsWarning[] {
  const found = [...rangeWarnings(settings), ...electionWarnings(settings), ...timeoutWarnings(settings)]
  return [
    ...unsafeWarnings(settings, clocks),
    ...found,
    ...lossWarnings(settings),
    ...extensionWarnings(settings),
  ]
}

function rangeWarnings(settings: Settings): SettingsWarning[] {
  const { electionTimeoutMin, electionTimeoutMax, latencyMin, latencyMax } = settings
  const found: SettingsWarning[] = []
  if (electionTimeoutMin > electionTimeoutMax) {
    found.push({
      keys: ['electionTimeoutMin', 'electionTimeoutMax'],
      sentence: `The shortest election timeout (${ms(electionTimeoutMin)}) is longer than the longest (${ms(electionTimeoutMax)}). Every server waits exactly ${ms(electionTimeoutMin)}.`,
    })
  }
  if (latencyMin > latencyMax) {
    found.push({
      keys: ['latencyMin', 'latencyMax'],
      sentence: `The shortest latency (${ms(latencyMin)}) is longer than the longest (${ms(latencyMax)}). Every message takes ${ms(latencyMin)}.`,
    })
  }
  return found
}

/** A stable leader requires broadcastTime ≪ electionTimeout (§5.6). */
function electionWarnings(settings: Settings): SettingsWarning[] {
  const { electionTimeoutMin: shortest, heartbeatInterval: heartbeat } = settings
  const longest = Math.max(shortest, settings.electionTimeoutMax)
  const latency = maxLatency(settings)
  const jitter = latency - settings.latencyMin
  const found: SettingsWarning[] = []
  if (heartbeat >= shortest) {
    found.push({
      keys: ['heartbeatInterval', 'electionTimeoutMin'],
      sentence: `Heartbeats come every ${ms(heartbeat)}, but election timeouts start at ${ms(shortest)}. Followers will depose a healthy leader.`,
    })
  } else if (heartbeat + jitter >= shortest) {
    found.push({
      keys: ['heartbeatInterval', 'latencyMax', 'electionTimeoutMin'],
      sentence: `Heartbeats can arrive ${ms(heartbeat + jitter)} apart, but election timeouts start at ${ms(shortest)}. Sometimes a follower will depose a healthy leader.`,
    })
  }
  if (longest - shortest < latency) {
    const waits = longest === shortest ? ms(shortest) : `from ${ms(shortest)} to ${ms(longest)}`
    found.push({
      keys: ['electionTimeoutMin', 'electionTimeoutMax', 'latencyMax'],
      sentence: `All election timeouts are ${waits}, and a message can take ${ms(latency)}. Servers start elections together and split the votes, perhaps forever.`,
    })
  }
  const round = 2 * latency
  if (round >= shortest) {
    found.push({
      keys: ['latencyMax', 'electionTimeoutMin'],
      sentence: `A vote can take ${ms(round)} to arrive, but election timeouts start at ${ms(shortest)}. Elections can end before they are won.`,
    })
  } else if (3 * round > shortest) {
    found.push({
      keys: ['latencyMax', 'electionTimeoutMin'],
      sentence: `A round trip can take ${ms(round)}. Election timeouts start at ${ms(shortest)}, and should be several times longer (§5.6).`,
    })
  }
  return found
}

function timeoutWarnings(settings: Settings): SettingsWarning[] {
  const { rpcTimeout, clientTimeout, clientPatience, diskLatency, sessions } = settings
  const round = 2 * maxLatency(settings)
  const found: SettingsWarning[] = []
  if (rpcTimeout < round + diskLatency) {
    found.push({
      keys: diskLatency > 0 ? ['rpcTimeout', 'latencyMax', 'diskLatency'] : ['rpcTimeout', 'latencyMax'],
      sentence: `Requests are sent again after ${ms(rpcTimeout)}, but an answer can take ${ms(round + diskLatency)}. Many are sent twice for nothing.`,
    })
  }
  if (clientTimeout < 2 * round) {
    found.push({
      keys: ['clientTimeout', 'latencyMax'],
      sentence: `Clients try another server after ${ms(clientTimeout)}, but a command can take ${ms(2 * round)}. Some commands are ${sessions ? 'sent twice for nothing' : 'carried out twice'}.`,
    })
  }
  if (clientPatience < clientTimeout) {
    found.push({
      keys: ['clientPatience', 'clientTimeout'],
      sentence: `Clients give up a command after ${ms(clientPatience)}, before their first timeout of ${ms(clientTimeout)}. They try each server at most once.`,
    })
  }
  return found
}

function lossWarnings({ loss }: Settings): SettingsWarning[] {
  if (loss < 300_000) return []
  const keys = ['loss'] as const
  if (loss >= 1_000_000) {
    return [{ keys, sentence: 'Every message is lost, so no server can get votes from others.' }]
  }
  return [
    {
      keys,
      sentence: `${loss / 10_000} % of all messages are lost. Healthy leaders are often deposed because their heartbeats do not arrive.`,
    },
  ]
}

const maxLatency = ({ latencyMin, latencyMax }: Settings): number => Math.max(latencyMin, latencyMax)

const ms = (time: number): string => `${time / 1000} ms`
