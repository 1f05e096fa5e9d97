/** What the page is measured by, in a browser and another process: what it is asked, and what it answers. */
export interface Order {
  /** The folder of the built page. */
  readonly dist: string
  readonly scenes: readonly Scene[]
  /** How often the page is opened to see how soon it has a leader. */
  readonly loads: number
  /** How often the screen is split for “What if”, in the first scene. */
  readonly splits: number
}

export interface Scene {
  readonly name: string
  /** The link that opens it, from `#` on. */
  readonly fragment: string
  /** The moment it opens at, in simulated microseconds. */
  readonly at: number
  /** How long it is watched. */
  readonly seconds: number
  /** How long it then plays under strain, if not just for a moment. */
  readonly playSeconds?: number
  /** How many times slower the page's thread runs under strain. */
  readonly throttling?: number
}

export interface Report {
  readonly watched: readonly Watched[]
  /** Milliseconds from each navigation to a leader on the screen. */
  readonly led: readonly number[]
  /** The files asked for until the servers could be used, then until there was a leader, and in the seconds after. */
  readonly loaded: readonly string[]
  readonly soon: readonly string[]
  readonly later: readonly string[]
  /** For each click on “What if…”. */
  readonly split: readonly Split[]
}

export interface Split {
  /** Milliseconds until both clusters were on the screen. */
  readonly elapsed: number
  /** How many of them the main thread worked. */
  readonly processor: number
}

/** What the page itself saw while it played. */
export interface Seen {
  readonly framesPerSecond: readonly number[]
  readonly longTasks: number
  /** How many messages were on their way, on average over the frames. */
  readonly flights: number
  /** In the longest log at the end. */
  readonly entries: number
  /** Microseconds that went by on the screen, and those that really did. */
  readonly simulated: number
  readonly elapsed: number
}

export interface Watched extends Seen {
  readonly name: string
  /** Milliseconds that the main thread's tasks took for each frame. */
  readonly work: readonly number[]
  /** The same in processor time: what is left where nothing else on the machine interrupts them. */
  readonly processor: readonly number[]
}

export interface StartOrder {
  /** Built pages, which are visited in turn. */
  readonly folders: readonly string[]
  readonly visits: number
  /** How many times slower the page's thread runs. */
  readonly throttling: number
}

/** Milliseconds from a navigation to the servers on the screen, to their use, and to the simulation's first answer. */
export interface Start {
  readonly drawn: number
  readonly usable: number
  readonly running: number
  readonly whole: number
}

export type StrainOrder = Pick<Order, 'dist' | 'scenes'>

export interface Strained extends Seen {
  readonly name: string
  /** How many were simulated in the end. */
  readonly events: number
  /** The most megabytes that the tab had; `null` where the system does not tell. */
  readonly memory: number | null
  /** The most milliseconds from a key to the next paint. */
  readonly reaction: number
}
