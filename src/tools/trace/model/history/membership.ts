// Guesses whether servers join or leave the cluster during a traced run. The checker needs to know the voters to count
// a majority, and a trace need not record its configurations.

import type { TraceEvent } from '../events/event.ts'
import type { TraceTransition } from './transition.ts'

/**
 * Matches the text of a log entry that looks like a membership change, such as `{"config":…}`,
 * `{"type":"configuration",…}`, `ConfChange`, `add_server` or `remove peer`.
 */
const CONFIGURATION_COMMAND =
  /^\W*(\w+":")?config(uration)?"|conf(ig)?_?change|(add|remove)_? ?(server|node|peer|member|voter|learner)/i

/** Returns the servers that first start after an entry is committed. They may be new members, or just slow. */
export function findLateServers(transitions: readonly TraceTransition[]): Set<number> {
  const firstCommitPosition = transitions.findIndex(({ commit, event }) => commit && !event.isStart)
  if (firstCommitPosition === -1) return new Set()
  const isFirstStart = ({ previous, event }: TraceTransition) => previous === null && event.isStart
  const lateStarts = transitions.slice(firstCommitPosition).filter(isFirstStart)
  return new Set(lateStarts.map(({ node }) => node))
}

/**
 * Whether servers seem to be added or removed during a run. If any lines list the `members`, those lists decide.
 * Otherwise, the signs are a command that looks like a configuration, or a leader that leaves out one of the servers.
 */
export function membershipSeemsToChange(events: readonly TraceEvent[]): boolean {
  const configurations = new Set(events.map(({ after }) => after.members))
  configurations.delete(null)
  // Equal lists of members can be different arrays, so compare them as text.
  const distinctConfigurations = new Set([...configurations].map(String))
  if (distinctConfigurations.size > 0) return distinctConfigurations.size > 1
  return events.some(hasConfigurationCommand) || hasLeaderThatSkipsServer(events)
}

function hasConfigurationCommand({ command, message }: TraceEvent): boolean {
  if (command !== null && CONFIGURATION_COMMAND.test(command)) return true
  if (message?.kind !== 'AppendEntries' || message.entries === null) return false
  return message.entries.some((entry) => CONFIGURATION_COMMAND.test(entry.command ?? ''))
}

/** Whether a leader with committed entries sends no request to some server during its whole term. */
function hasLeaderThatSkipsServer(events: readonly TraceEvent[]): boolean {
  // For each sender and term: the servers that it sent requests to, plus itself.
  const requestsByTerm = new Map<string, { readonly recipients: Set<number>; ledWithCommits: boolean }>()
  for (const { kind, node, peer, message, after } of events) {
    if (kind !== 'send' || (message?.kind !== 'RequestVote' && message?.kind !== 'AppendEntries')) continue
    const key = `${node} ${message.term}`
    const requests = requestsByTerm.get(key) ?? { recipients: new Set([node]), ledWithCommits: false }
    requestsByTerm.set(key, requests)
    requests.recipients.add(peer)
    requests.ledWithCommits ||= (after.commit ?? 0) > 0 && message.kind === 'AppendEntries'
  }
  const servers = new Set(events.map(({ node }) => node))
  return [...requestsByTerm.values()].some(
    ({ recipients, ledWithCommits }) => ledWithCommits && recipients.size < servers.size,
  )
}
