import type { TraceEvent } from '../event.ts'

const CONFIGURATION_COMMAND = /conf(ig|change)|(add|remove)_? ?(server|node|peer|member|voter|learner)/i

/** Returns the servers that first start after an entry is committed. They may be new members, or just slow. */
export function findLateServers(events: readonly TraceEvent[]): Set<number> {
  const firstCommit = events.reduce(
    (at, event) => (event.after.commit && !event.starts ? Math.min(at, event.at) : at),
    Number.POSITIVE_INFINITY,
  )
  const seen = new Set<number>()
  const late = new Set<number>()
  for (const { node, kind, at } of events) {
    if (!seen.has(node) && kind === 'start' && at > firstCommit) late.add(node)
    seen.add(node)
  }
  return late
}

/**
 * Whether servers seem to be added or removed during a run: its `members` differ, a command looks like a
 * configuration, or a leader never sends anything to one of the servers.
 */
export function membershipSeemsToChange(events: readonly TraceEvent[]): boolean {
  const configurations = new Set(events.map(({ after }) => after.members))
  configurations.delete(null)
  if (configurations.size > 0) return new Set([...configurations].map(String)).size > 1
  const electorates = new Map<string, { readonly asked: Set<number>; hasWon: boolean }>()
  const servers = new Set(events.map(({ node }) => node))
  for (const { kind, node, peer, message, command, after } of events) {
    if (command !== null && CONFIGURATION_COMMAND.test(command)) return true
    if (
      message?.kind === 'AppendEntries' &&
      message.entries?.some((entry) => CONFIGURATION_COMMAND.test(entry.command ?? ''))
    )
      return true
    if (kind !== 'send' || (message?.kind !== 'RequestVote' && message?.kind !== 'AppendEntries')) continue
    const key = `${node} ${message.term}`
    const electorate = electorates.get(key) ?? { asked: new Set([node]), hasWon: false }
    electorates.set(key, electorate)
    electorate.asked.add(peer)
    electorate.hasWon ||= (after.commit ?? 0) > 0 && message.kind === 'AppendEntries'
  }
  return [...electorates.values()].some(({ asked, hasWon }) => hasWon && asked.size < servers.size)
}
