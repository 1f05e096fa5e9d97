import type { ServerId } from '../base/ids.ts'
import { breaksRule } from './broken-rules.ts'
import { hasQuorum } from './configuration.ts'
import type { RaftContext } from './effects.ts'
import { currentConfiguration, type Server } from './server.ts'
import type { RaftSettings } from './settings.ts'

/** §5.2: whether enough voters agree for this server to act: a majority, unless `countMinority` breaks that rule. */
export function isQuorumReached(
  server: Server,
  agrees: (id: ServerId) => boolean,
  context: RaftContext,
): boolean {
  const members = currentConfiguration(server)
  if (hasQuorum(members, agrees)) return true
  return hasQuorum(members, agrees, 1) && breaksRule(server, 'countMinority', context)
}

/** How many servers fewer than a majority are enough: none, unless the rule is broken. */
export const allowedQuorumShortfall = ({ countMinority }: RaftSettings): number => (countMinority ? 1 : 0)
