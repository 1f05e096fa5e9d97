// The look ahead counts events, so it bounds the work, and fits a cluster whose timeouts are seconds as well as one
// whose timeouts are milliseconds.

/** How far each choice of the story looks ahead. Five idle servers have this many events in about a second. */
export const HORIZON_EVENTS = 200

/**
 * How far the records must reach past a position for it to be shown. Three choices build on each other (see `Story`),
 * and then the schedule asks how soon the next beat comes.
 */
export const LOOK_AHEAD_EVENTS = 4 * HORIZON_EVENTS
