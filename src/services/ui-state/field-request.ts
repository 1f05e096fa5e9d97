import { createStore } from 'zustand/vanilla'
import { startTypeAhead } from './type-ahead.ts'

/** Identifies a value that a command can open for editing. */
export type RequestableField = 'time' | 'variables' | 'log' | 'timer' | 'message'

/** The field that should open for editing. It waits here until its pane has loaded, and the field then clears it. */
export const fieldRequestStore = createStore<{ readonly field: RequestableField | null }>(() => ({
  field: null,
}))

/** After this long, the keys are shortcuts again, because the field's code may have failed to load. */
const MAX_TYPE_AHEAD_MS = 5000

/** Asks a field to open for editing as soon as it is on the page. It gets what is typed until then. */
export function requestFieldEdit(field: RequestableField): void {
  const stopTypeAhead = startTypeAhead()
  setTimeout(stopTypeAhead, MAX_TYPE_AHEAD_MS)
  fieldRequestStore.setState({ field })
}
