// Holds the current display format: the server names and the numbering of indexes and terms that text and pictures
// use. For example, a user's own Raft program may call its servers n0 and n1, and count log entries from 0.
//
// The format is module state rather than an argument, because its readers (`formatNodeName` and `displayIndex`) have
// hundreds of callers. A React view sets it with `DisplayFormatScope`, and other code with `withDisplayFormat`.

/** How a cluster's servers, indexes and terms are written. It never affects a run. */
export interface DisplayFormat {
  /** In ID order. A server without a name is shown as `S1`, `S2` and so on. */
  readonly serverNames: readonly (string | undefined)[]
  readonly numbering: Numbering
}

/** The numbers that a program gives its first entry and its first term. */
export interface Numbering {
  readonly firstIndex: number
  /** The value of commitIndex once the first entry is committed. Some 0-based programs keep a count there. */
  readonly firstCommitIndex: number
  readonly firstTerm: number
}

/** The numbering of the Raft paper and of the simulator. */
export const PAPER_NUMBERING: Numbering = { firstIndex: 1, firstCommitIndex: 1, firstTerm: 1 }

const PAPER_FORMAT: DisplayFormat = { serverNames: [], numbering: PAPER_NUMBERING }

/**
 * The formats that have been activated and not yet released, oldest first. This is not a stack: formats can be released
 * in any order, as when an export outlasts the page that started it.
 */
let activeFormats: readonly DisplayFormat[] = []

/** Returns the most recently activated format that has not been released, or else the paper's. */
export const getDisplayFormat = (): DisplayFormat => activeFormats.at(-1) ?? PAPER_FORMAT

/** Calls a synchronous function with a format in effect, and returns its result. Omitted fields are as in the paper. */
export function withDisplayFormat<Result>(format: Partial<DisplayFormat>, write: () => Result): Result {
  const release = activateDisplayFormat(format)
  try {
    return write()
  } finally {
    release()
  }
}

/**
 * Puts a format into effect on this thread, and returns a function that releases it. Omitted fields are as in the
 * paper. Views that are already rendered do not update.
 */
export function activateDisplayFormat(format: Partial<DisplayFormat>): () => void {
  const activated = { ...PAPER_FORMAT, ...format }
  activeFormats = [...activeFormats, activated]
  return () => {
    activeFormats = activeFormats.filter((other) => other !== activated)
  }
}
