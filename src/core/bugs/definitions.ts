import type { BugId, BugIdWithHarm } from './bugs.ts'
import { ELECTION_BUGS } from './elections.ts'
import { EXTENSION_BUGS } from './extensions.ts'
import { MAJORITY_BUGS } from './majority.ts'
import type { BugPatch } from './patch.ts'
import { REPLICATION_BUGS } from './replication.ts'
import { SNAPSHOT_BUGS } from './snapshots.ts'

/** Makes the compiler check that every bug that harms safety lists the properties that it `violates`. */
type SafetyBugPatches = Record<BugIdWithHarm<'safety'>, Required<Pick<BugPatch, 'violates'>>>

/** What each bug does, and which rules that breaks. */
export const BUG_DEFINITIONS: Readonly<Record<BugId, BugPatch>> = {
  ...ELECTION_BUGS,
  ...MAJORITY_BUGS,
  ...REPLICATION_BUGS,
  ...SNAPSHOT_BUGS,
  ...EXTENSION_BUGS,
} satisfies SafetyBugPatches
