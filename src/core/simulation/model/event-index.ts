/**
 * Takes the place of an event's index where there is no such event: the cause of a user's action, for example, or the
 * result of a failed search. A run's events are numbered from 0, so this compares as earlier than all of them.
 */
export const NO_EVENT = -1
