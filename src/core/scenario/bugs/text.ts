import type { BugId } from '../../bugs/bugs.ts'
import type { BugText } from './bug.ts'
import { ELECTION_BUG_TEXT } from './elections.ts'
import { EXTENSION_BUG_TEXT } from './extensions.ts'
import { REPLICATION_BUG_TEXT } from './replication.ts'
import { SNAPSHOT_BUG_TEXT } from './snapshots.ts'

/** The text and demonstration of every bug that has a setting of its own. */
export const BUG_TEXT: Readonly<Record<BugId, BugText>> = {
  ...ELECTION_BUG_TEXT,
  ...REPLICATION_BUG_TEXT,
  ...SNAPSHOT_BUG_TEXT,
  ...EXTENSION_BUG_TEXT,
}
