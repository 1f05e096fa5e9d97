import type { TraceEvent } from '../events/event.ts'
import type { TraceStep } from './step.ts'

const CONFIGURATION_COMMAND =
  /^\W*(\w+":")?config(uration)?"|conf(ig)?_?change|(add|remove)_? ?(server|node|peer|member|voter|learner)/i

/** Returns the servers that first start after an entry is committed. They may be new members, or just slow. */
export function findLateServers(steps: readonly TraceStep[]): Set<number> {
  const firstCommit = steps.findIndex(({ commit, event }) => commit && !event.starts)
  const later = firstCommit < 0 ? [] : steps.slice(firstCommit)
  return new Set(
    later.filter(({ previous, event }) => previous === null && event.starts).map(({ node }) => node),
  )
}

/**
 * Whether servers seem to be added or removed during a run: its `members` differ, a command looks like a
 * configuration, or a leader never sends anything to one of the servers.
 */
export function membershipSeemsToChange(events: readonly TraceEvent[]): boolean {
  const configurations = new Set(events.map(({ after }) => after.members))
  configurations.delete(null)
  if (configurations.size > 0) return new Set([...configurations].map(String)).size > 1
  return events.some(hasConfigurationCommand) || hasLeaderThatSkipsServer(events)
}

function hasConfigurationCommand({ command, message }: TraceEvent): boolean {
  if (command !== null && CONFIGURATION_COMMAND.test(command)) return true
  if (message?.kind !== 'AppendEntries' || message.entries === null) return false
  return message.entries.some((entry) => CONFIGURATION_COMMAND.test(entry.command ?? ''))
}

/** Whether a leader with committed entries sends no request to some server during its whole term. */
function hasLeaderThatSkipsServer(events: readonly TraceEvent[]): boolean {
  const electorates = new Map<string, { readonly asked: Set<number>; hasWon: boolean }>()
  for (const { kind, node, peer, message, after } of events) {
    if (kind !== 'send' || (message?.kind !== 'RequestVote' && message?.kind !== 'AppendEntries')) continue
    const key = `${node} ${message.term}`
    const electorate = electorates.get(key) ?? { asked: new Set([node]), hasWon: false }
    electorates.set(key, electorate)
    electorate.asked.add(peer)
    electorate.hasWon ||= (after.commit ?? 0) > 0 && message.kind === 'AppendEntries'
  }
  const servers = new Set(events.map(({ node }) => node))
  return [...electorates.values()].some(({ asked, hasWon }) => hasWon && asked.size < servers.size)
}
