import type { ServerId } from '../base/ids.ts'
import { breaksRule } from './broken-rules.ts'
import { hasQuorum } from './configuration.ts'
import type { RaftContext } from './effects.ts'
import { currentConfiguration, type Server } from './server.ts'
import type { RaftSettings } from './settings.ts'

/**
 * Whether `agrees` holds for a quorum of the server's current configuration (§5.2). The `countMinority` bug
 * accepts one server fewer and emits a RuleBroken fact.
 */
export function isQuorumReached(
  server: Server,
  agrees: (id: ServerId) => boolean,
  context: RaftContext,
): boolean {
  const members = currentConfiguration(server)
  if (hasQuorum(members, agrees)) return true
  return hasQuorum(members, agrees, 1) && breaksRule(server, 'countMinority', context)
}

/**
 * Returns how many servers a quorum may fall short of a majority: 1 with the `countMinority` bug, otherwise
 * 0.
 */
export const allowedQuorumShortfall = ({ countMinority }: RaftSettings): number => (countMinority ? 1 : 0)
