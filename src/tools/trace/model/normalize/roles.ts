import type { Role } from '#core/raft/model/server.ts'
import type { NumberedTraceLine } from '../events/parsed-line.ts'
import { lookUpName, type TraceMapping } from './conventions.ts'

const BASIC_ROLES = ['follower', 'leader', 'candidate'] as const

/**
 * Maps each role name to a role, or to `null` if it is not understood. The user's `mapping` takes precedence.
 *
 * Most programs write something like `Follower` or `Role.LEADER`. Numbers and private names, such as `2` or `primary`,
 * are recognized by what the servers do while they have that role.
 */
export function inferRoles(
  lines: readonly NumberedTraceLine[],
  mapping: TraceMapping,
): Map<string, Role | null> {
  const tallies = tallyRoleActions(lines)
  const roles = new Map(
    [...tallies.keys()].map((name) => [name, lookUpName(mapping.roles, name) ?? parseRole(name)]),
  )
  const listUnknownNames = () => [...tallies.keys()].filter((name) => roles.get(name) === null)
  const hasName = (role: Role) => [...roles.values()].includes(role)

  // Give each role that has no name yet to the unknown name under which servers most often act in that role.
  for (const role of BASIC_ROLES) {
    if (hasName(role)) continue
    const countActions = (name: string) => tallies.get(name)?.[role] ?? 0
    const [bestName] = listUnknownNames().sort((a, b) => countActions(b) - countActions(a))
    if (bestName !== undefined && countActions(bestName) > 0) roles.set(bestName, role)
  }

  // If there are three names and two are understood, the third stands for the remaining role.
  const [unknownName] = listUnknownNames()
  const unnamedRoles = BASIC_ROLES.filter((role) => !hasName(role))
  if (unknownName !== undefined && roles.size === BASIC_ROLES.length && unnamedRoles.length === 1)
    roles.set(unknownName, unnamedRoles[0] ?? null)
  return roles
}

/** Counts, for each role name, the lines on which a server does what is typical of each role. */
function tallyRoleActions(lines: readonly NumberedTraceLine[]) {
  const tallies = new Map<string, Record<(typeof BASIC_ROLES)[number], number>>()
  for (const { state, event, message } of lines) {
    if (typeof state.role !== 'string') continue
    const tally = tallies.get(state.role) ?? { follower: 0, candidate: 0, leader: 0 }
    tallies.set(state.role, tally)
    const action = message === null ? event : `${event} ${message.kind}`
    if (action === 'start' || action === 'recv AppendEntries') tally.follower++
    if (action === 'timeout' || action === 'send RequestVote') tally.candidate++
    if (['propose', 'send AppendEntries', 'recv AppendEntriesReply'].includes(action)) tally.leader++
  }
  return tallies
}

function parseRole(name: string): Role | null {
  if (/cand/i.test(name)) return /pre/i.test(name) ? 'pre-candidate' : 'candidate'
  if (/follow|learner/i.test(name)) return 'follower'
  return /lead/i.test(name) ? 'leader' : null
}
