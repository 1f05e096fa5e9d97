import type { ScenarioSelection } from '../../../core/scenario/scenario.ts'
import type { MessageId } from '../../../core/simulation/script.ts'

/** Whether `selection` refers to the given message. */
export function isMessageSelected(selection: ScenarioSelection | null, name: MessageId): boolean {
  return selection?.kind === 'message' && isSameMessageId(selection.message, name)
}

/** Compares two message IDs by value. A duplicate has a different ID from its original. */
export const isSameMessageId = (a: MessageId, b: MessageId): boolean =>
  a.from === b.from && a.to === b.to && a.n === b.n && a.copy === b.copy
