import type { ScenarioSelection } from '../../../core/scenario/scenario.ts'
import type { MessageId } from '../../../core/simulation/script.ts'

export function isMessageSelected(selection: ScenarioSelection | null, name: MessageId): boolean {
  return selection?.kind === 'message' && isSameMessageId(selection.message, name)
}

export const isSameMessageId = (a: MessageId, b: MessageId): boolean =>
  a.from === b.from && a.to === b.to && a.n === b.n && a.copy === b.copy
