import { MANUAL_CLIENT_ID } from '#core/simulation/clients.ts'
import type { World } from '#core/simulation/world.ts'

/** Lists what has become of each of C1's commands, in the notation of `LessonStepAssertions.replies`. */
export function listReplies(world: World): readonly (string | null)[] {
  const { open, done } = world.client(MANUAL_CLIENT_ID)
  return [...done, ...open]
    .sort((a, b) => a.serial - b.serial)
    .map(({ result }) => (result?.kind === 'Found' ? result.value : (result?.kind ?? 'waiting')))
}
