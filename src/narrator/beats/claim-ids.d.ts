// Adds the IDs of this folder's sentences to `ClaimId`, which is declared in a lower layer.

import type { APPLYING_MESSAGES } from './applying.ts'
import type { COMMAND_MESSAGES } from './commands.ts'
import type { ELECTION_MESSAGES } from './elections.ts'
import type { REPAIR_MESSAGES } from './repairs.ts'

declare module '#content/narration/facts/claim.ts' {
  interface BeatMessageTables {
    applying: typeof APPLYING_MESSAGES
    commands: typeof COMMAND_MESSAGES
    elections: typeof ELECTION_MESSAGES
    repairs: typeof REPAIR_MESSAGES
  }
}
