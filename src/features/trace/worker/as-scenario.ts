import { membersIn } from '../../../analysis/trace/checks/members.ts'
import { idOf } from '../../../analysis/trace/checks/recorded-cluster.ts'
import type { TraceEvent } from '../../../analysis/trace/event.ts'
import type { Carried } from '../../../analysis/trace/playing/carried.ts'
import type { Replay } from '../../../analysis/trace/playing/replay.ts'
import type { Micros, ServerId } from '../../../core/base/ids.ts'
import type { Command } from '../../../core/raft/commands.ts'
import { DEFAULT_SCENARIO } from '../../../core/scenario/fresh.ts'
import { MAX_SCRIPT_LENGTH, type Scenario } from '../../../core/scenario/scenario.ts'
import type { Intervention, ScriptItem } from '../../../core/simulation/script.ts'
import type { Settings } from '../../../core/simulation/settings.ts'

export interface AsScenario {
  readonly scenario: Scenario
  /** A script has an end: false if not all of the trace fits in. */
  readonly isWhole: boolean
  /** A trace does not say who the members are. In the scenario, all servers are members from the start. */
  readonly changesMembers: boolean
}

/**
 * What a trace's cluster had to bear, for the Raft of this program: the same crashes, lost messages, and commands at the same
 * times, an election whenever a server started one, and snapshots of as many entries.
 */
export function asScenario(replay: Replay): AsScenario {
  const acts = [
    ...replay.course.events.flatMap((event, step) => actsIn(replay, event, step)),
    ...cutsIn(replay),
  ]
  const script = acts.sort((a, b) => a.at - b.at)
  const scenario: Scenario = {
    ...DEFAULT_SCENARIO,
    servers: replay.ids.length,
    settings: { ...DEFAULT_SCENARIO.settings, ...timesOf(replay), snapshotAt: snapshotAtIn(replay) },
    script: script.slice(0, MAX_SCRIPT_LENGTH),
  }
  const { seemToChange } = membersIn(replay.recording)
  return { scenario, isWhole: script.length <= MAX_SCRIPT_LENGTH, changesMembers: seemToChange }
}

/** How many entries the trace's servers mostly put into a snapshot of their own; 0 if they take none. */
function snapshotAtIn({ course }: Replay): number {
  const counts = course.events.flatMap(({ before, after, starts, message }) => {
    const count = after.log.base - before.log.base
    return count > 0 && !starts && message?.kind !== 'InstallSnapshot' ? [count] : []
  })
  return Math.min(1000, counts.sort((a, b) => a - b)[counts.length >> 1] ?? 0)
}

const item = (at: Micros, act: Intervention): ScriptItem => ({ at, skip: 0, act })

function actsIn(replay: Replay, event: TraceEvent, step: number): ScriptItem[] {
  const { kind, node, starts, before, after } = event
  const at = replay.timeOf(step)
  const server = idOf(node)
  if (kind === 'crash') return [item(at, { kind: 'Crash', server })]
  if (starts) return startOf(replay, node, step).map((act) => item(at, act))
  const asks = after.role === 'candidate' || after.role === 'pre-candidate'
  if (asks && (kind === 'timeout' || after.role !== before.role))
    return [item(at, { kind: 'TimeOut', server })]
  if (after.role !== 'leader' || before.role !== 'leader' || after.log === before.log) return []
  const { buffer, base, length } = after.log
  // Versions of a log share their buffer, in which there may be more.
  return buffer.slice(Math.max(0, before.log.length - base), length - base).map(({ command }) => {
    const text = command.kind === 'Recorded' ? command.text : ''
    return item(at, { kind: 'Command', server, command: commandOf(text, step) })
  })
}

/** A restart whose crash has no line is both. */
function startOf(replay: Replay, node: number, step: number): Intervention[] {
  const { event, isOver } = replay.lastOf(node, step)
  if (!isOver) return []
  const server = idOf(node)
  const restart = { kind: 'Restart', server } as const
  return event?.kind === 'crash' ? [restart] : [{ kind: 'Crash', server }, restart]
}

/** The commands of another program mean nothing here. Those that read like `x←3` or `x=3` stay as they are. */
function commandOf(text: string, step: number): Command {
  const [, key, set] = /^([\w-]{1,16})\s*(?:←|=)\s*([\w-]{1,16})$/.exec(text) ?? []
  if (key !== undefined && set !== undefined) return { kind: 'Put', key, value: set }
  return { kind: 'Put', key: 'x', value: /^[\w-]{1,16}$/.test(text) ? text : String(step) }
}

/** A link is cut while none of its messages arrives. */
function cutsIn(replay: Replay): ScriptItem[] {
  const { messages } = replay
  const arriving = new Set(messages.filter(({ arrived }) => arrived >= 0).map(({ said }) => said.kind))
  const end = replay.timeOf(replay.length - 1) - replay.flight
  const cut = new Set<string>()
  const items: ScriptItem[] = []
  for (const message of messages) {
    const { from, to, said, sent, sentAt, arrived } = message
    const link = { from: idOf(from), to: idOf(to) }
    const key = `${from}>${to}`
    const at = Math.round(sentAt) as Micros
    // Some programs write no line for what arrives, and what is sent last is still on its way.
    const isLost =
      arrived < 0 && sent >= 0 && arriving.has(said.kind) && sentAt < end && !isDown(replay, message)
    if (isLost === cut.has(key) || (!isLost && arrived < 0)) continue
    if (isLost) cut.add(key)
    else cut.delete(key)
    items.push(item(at, { kind: isLost ? 'Cut' : 'Mend', ...link }))
  }
  return items
}

/** A server that has crashed receives nothing, whatever the network does. */
const isDown = (replay: Replay, { to, sent }: Carried): boolean => replay.serverAt(to, sent)?.isUp === false

/** Messages take as long as in the trace, and elections begin when it says so: its waits are shorter than the timers. */
function timesOf(replay: Replay): Partial<Settings> {
  const usual = DEFAULT_SCENARIO.settings
  const flight = replay.flight || usual.latencyMin
  const longest = longestSilence(replay)
  const timer = within(Math.max(10 * flight, 1.5 * longest))
  return {
    latencyMin: Math.max(100, Math.round(flight * 0.8)) as Micros,
    latencyMax: Math.max(100, Math.round(flight * 1.2)) as Micros,
    electionTimeoutMin: timer,
    electionTimeoutMax: within(2 * timer),
    heartbeatInterval: within(Math.min(timer / 3, 5 * flight)),
    rpcTimeout: within(Math.max(timer / 3, 4 * flight)),
  }
}

const within = (time: number): Micros => Math.max(1000, Math.min(60_000_000, Math.round(time))) as Micros

/** How long a server heard nothing at most before it started an election. */
function longestSilence(replay: Replay): number {
  const heard = new Map<ServerId, number>()
  let longest = 0
  replay.course.events.forEach(({ node, kind, after, before }, step) => {
    const server = idOf(node)
    const at = replay.timeOf(step)
    if (after.role === 'candidate' && before.role !== 'candidate')
      longest = Math.max(longest, at - (heard.get(server) ?? 0))
    if (kind === 'recv' || kind === 'start') heard.set(server, at)
  })
  return longest
}
