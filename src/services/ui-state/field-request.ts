// Lets a command such as "Edit a server's log" open an editable field that may not be on the page yet,
// because its pane is still loading. The command leaves a request here, and the field picks it up.

import { createStore } from 'zustand/vanilla'
import { startTypeAhead } from './type-ahead.ts'

/**
 * A value that a command can open for editing: the playback time; a server's variables, log or election
 * timer; or a message in flight.
 */
export type RequestableField = 'time' | 'variables' | 'log' | 'timer' | 'message'

/** The field that should open for editing, or `null`. The field resets it to `null` when it opens. */
export const fieldRequestStore = createStore<{ readonly field: RequestableField | null }>(() => ({
  field: null,
}))

/**
 * How long typed keys are buffered for the field. After that they act as shortcuts again, because the field's
 * code may have failed to load.
 */
const MAX_TYPE_AHEAD_MS = 5000

/**
 * Asks a field to open for editing as soon as it is on the page. What the user types until then is buffered
 * and inserted into the field.
 */
export function requestFieldEdit(field: RequestableField): void {
  const stopTypeAhead = startTypeAhead()
  setTimeout(stopTypeAhead, MAX_TYPE_AHEAD_MS)
  fieldRequestStore.setState({ field })
}
