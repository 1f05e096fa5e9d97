import type { Micros, ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { DEFAULT_SCENARIO, MAX_SCRIPT_LENGTH, type Scenario } from '#core/scenario/scenario.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { TraceEvent } from '../model/events/event.ts'
import { membershipSeemsToChange } from '../model/history/membership.ts'
import { nodeIndexToServerId, type TraceReplay } from '../model/replay/replay.ts'
import type { ReplayMessage } from '../model/replay/replay-messages.ts'

interface TraceConversionResult {
  readonly scenario: Scenario
  /** Whether the scenario covers the whole trace. False if its script was cut off at `MAX_SCRIPT_LENGTH`. */
  readonly isWhole: boolean
  /** Whether the trace seems to contain membership changes, which the scenario does not reproduce. */
  readonly changesMembers: boolean
}

/**
 * Builds a scenario with the trace's crashes, message losses, client commands and election timeouts at their
 * original times. Timing and snapshot settings are inferred from the trace.
 */
export function convertTraceToScenario(replay: TraceReplay): TraceConversionResult {
  const interventions = [
    ...replay.timeline.events.flatMap((event, step) => interventionsFor(replay, event, step)),
    ...inferLinkCuts(replay),
  ]
  const script = interventions.sort((a, b) => a.at - b.at)
  const scenario: Scenario = {
    ...DEFAULT_SCENARIO,
    servers: replay.ids.length,
    settings: {
      ...DEFAULT_SCENARIO.settings,
      ...inferTimingSettings(replay),
      snapshotAt: inferSnapshotThreshold(replay),
    },
    script: script.slice(0, MAX_SCRIPT_LENGTH),
  }
  const changesMembers = replay.recording.runs.some(({ events }) => membershipSeemsToChange(events))
  return { scenario, isWhole: script.length <= MAX_SCRIPT_LENGTH, changesMembers }
}

/** Returns the median number of entries that servers compact per snapshot, or 0 if they take none. */
function inferSnapshotThreshold({ timeline }: TraceReplay): number {
  const counts = timeline.events.flatMap(({ before, after, starts, message }) => {
    const count = after.log === null || before.log === null ? 0 : after.log.base - before.log.base
    return count > 0 && !starts && message?.kind !== 'InstallSnapshot' ? [count] : []
  })
  return Math.min(1000, counts.sort((a, b) => a - b)[counts.length >> 1] ?? 0)
}

const item = (at: Micros, act: Intervention): ScriptItem => ({ at, skip: 0, act })

function interventionsFor(replay: TraceReplay, event: TraceEvent, step: number): ScriptItem[] {
  const { kind, node, starts, before, after } = event
  const at = replay.timeOf(step)
  const server = nodeIndexToServerId(node)
  if (kind === 'crash') return [item(at, { kind: 'Crash', server })]
  if (starts) return restartInterventions(replay, node, step).map((act) => item(at, act))
  const isCampaigning = after.role === 'candidate' || after.role === 'pre-candidate'
  if (isCampaigning && (kind === 'timeout' || after.role !== before.role))
    return [item(at, { kind: 'TimeOut', server })]
  if (after.role !== 'leader' || before.role !== 'leader' || after.log === before.log) return []
  if (before.log === null || after.log === null) return []
  const { buffer, base, length } = after.log
  // Versions of a log share one buffer, which may extend beyond `length`.
  return buffer.slice(Math.max(0, before.log.length - base), length - base).map(({ command }) => {
    const text = command.kind === 'Recorded' ? command.text : ''
    return item(at, { kind: 'Command', server, command: commandOf(text, step) })
  })
}

/**
 * Converts a server's start event to a Restart, preceded by a Crash if the trace logged none.
 * Returns an empty list for the server's first start.
 */
function restartInterventions(replay: TraceReplay, node: number, step: number): Intervention[] {
  const event = replay.previousEvent(step)
  if (event === undefined) return []
  const server = nodeIndexToServerId(node)
  const restart = { kind: 'Restart', server } as const
  return event.kind === 'crash' ? [restart] : [{ kind: 'Crash', server }, restart]
}

/** Converts a trace's client command text to a Put. Text such as `x←3` or `x=3` keeps its key and value. */
function commandOf(text: string, step: number): KeyValueCommand {
  const [, key, set] = /^([\w-]{1,16})\s*(?:←|=)\s*([\w-]{1,16})$/.exec(text) ?? []
  if (key !== undefined && set !== undefined) return { kind: 'Put', key, value: set }
  return { kind: 'Put', key: 'x', value: /^[\w-]{1,16}$/.test(text) ? text : String(step) }
}

/**
 * Returns script items that cut a network link when it loses a message, and restore it at the next delivery.
 */
function inferLinkCuts(replay: TraceReplay): ScriptItem[] {
  const { messages } = replay
  const arriving = new Set(messages.filter(({ arrived }) => arrived >= 0).map(({ said }) => said.kind))
  const end = replay.timeOf(replay.length - 1) - replay.medianLatency
  const cut = new Set<string>()
  const items: ScriptItem[] = []
  for (const message of messages) {
    const { from, to, said, sent, sentAt, arrived } = message
    const link = { from: nodeIndexToServerId(from), to: nodeIndexToServerId(to) }
    const key = `${from}>${to}`
    const at = Math.round(sentAt) as Micros
    // Some implementations never log receives, and the last messages may still be in flight.
    const isLost =
      arrived < 0 && sent >= 0 && arriving.has(said.kind) && sentAt < end && !isDown(replay, message)
    if (isLost === cut.has(key) || (!isLost && arrived < 0)) continue
    if (isLost) cut.add(key)
    else cut.delete(key)
    items.push(item(at, { kind: isLost ? 'Cut' : 'Mend', ...link }))
  }
  return items
}

/** Whether a message's recipient was down when the message was sent. */
const isDown = (replay: TraceReplay, { to, sent }: ReplayMessage): boolean => !replay.serverAt(to, sent).isUp

/**
 * Returns latency and timeout settings that fit the trace.
 * Election timeouts are long, so that the elections copied from the trace start before any timer expires.
 */
function inferTimingSettings(replay: TraceReplay): Partial<Settings> {
  const defaults = DEFAULT_SCENARIO.settings
  const latency = replay.medianLatency || defaults.latencyMin
  const longest = longestSilence(replay)
  const timer = clampTimeout(Math.max(10 * latency, 1.5 * longest))
  return {
    latencyMin: Math.max(100, Math.round(latency * 0.8)) as Micros,
    latencyMax: Math.max(100, Math.round(latency * 1.2)) as Micros,
    electionTimeoutMin: timer,
    electionTimeoutMax: clampTimeout(2 * timer),
    heartbeatInterval: clampTimeout(Math.min(timer / 3, 5 * latency)),
    rpcTimeout: clampTimeout(Math.max(timer / 3, 4 * latency)),
  }
}

const clampTimeout = (time: number): Micros =>
  Math.max(1000, Math.min(60_000_000, Math.round(time))) as Micros

/** Returns the longest time, in µs, that a server went without a message before it started an election. */
function longestSilence(replay: TraceReplay): number {
  const lastReceivedAt = new Map<ServerId, number>()
  let longest = 0
  replay.timeline.events.forEach(({ node, kind, after, before }, step) => {
    const server = nodeIndexToServerId(node)
    const at = replay.timeOf(step)
    if (after.role === 'candidate' && before.role !== 'candidate')
      longest = Math.max(longest, at - (lastReceivedAt.get(server) ?? 0))
    if (kind === 'recv' || kind === 'start') lastReceivedAt.set(server, at)
  })
  return longest
}
