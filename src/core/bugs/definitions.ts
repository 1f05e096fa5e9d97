import type { Bug } from './bug.ts'
import type { BugId } from './bugs.ts'
import { ELECTION_BUGS } from './elections.ts'
import { EXTENSION_BUGS } from './extensions.ts'
import { MAJORITY_BUGS } from './majority.ts'
import { REPLICATION_BUGS } from './replication.ts'
import { SNAPSHOT_BUGS } from './snapshots.ts'

/** What each bug does, and which rules that breaks. */
export const BUG_DEFINITIONS: Readonly<Record<BugId, Bug>> = {
  ...ELECTION_BUGS,
  ...MAJORITY_BUGS,
  ...REPLICATION_BUGS,
  ...SNAPSHOT_BUGS,
  ...EXTENSION_BUGS,
}
