import type { BugId } from '../../bugs/bugs.ts'
import type { BugDescription } from './description.ts'
import { ELECTION_BUG_DESCRIPTIONS } from './elections.ts'
import { EXTENSION_BUG_DESCRIPTIONS } from './extensions.ts'
import { REPLICATION_BUG_DESCRIPTIONS } from './replication.ts'
import { SNAPSHOT_BUG_DESCRIPTIONS } from './snapshots.ts'

/** The text and demonstration of every bug. The page loads them on demand, and the simulation worker never does. */
export const BUG_DESCRIPTIONS: Readonly<Record<BugId, BugDescription>> = {
  ...ELECTION_BUG_DESCRIPTIONS,
  ...REPLICATION_BUG_DESCRIPTIONS,
  ...SNAPSHOT_BUG_DESCRIPTIONS,
  ...EXTENSION_BUG_DESCRIPTIONS,
}
