import { broken } from './samples/broken.ts'
import { clients } from './samples/clients.ts'
import { elections } from './samples/elections.ts'
import { members } from './samples/members.ts'
import { speed } from './samples/performance.ts'
import { replication } from './samples/replication.ts'
import type { Samples } from './samples/samples.ts'
import { snapshots } from './samples/snapshots.ts'
import { world } from './samples/world.ts'

/** Facts of every kind: each chapter has those that it tells. A kind without one does not compile. */
export const SAMPLES: Samples = {
  ...elections,
  ...replication,
  ...clients,
  ...members,
  ...snapshots,
  ...speed,
  ...world,
  ...broken,
}
