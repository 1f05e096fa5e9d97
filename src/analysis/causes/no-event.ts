/**
 * Stands in for an event index where no event applies, such as the cause of something that was already true when the
 * run began. A run's events are numbered from 0, so this is also the index just before the first event: seeking to
 * "just after" it goes to the start of the run. The simulation and its history use the same value.
 */
export const NO_EVENT = -1
