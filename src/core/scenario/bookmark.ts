import type { ServerId } from '../base/ids.ts'
import type { StoredPosition } from '../simulation/history/position.ts'
import type { Stage } from './stages.ts'

/**
 * A place in a run, as links, files, lessons and the undo history keep it. One event can have several captions, so a
 * bookmark can also say which of them to show.
 */
export interface Bookmark extends StoredPosition {
  /** If this is absent, or does not occur at the position, playback shows whole events. */
  readonly stage?: Stage | undefined
  /**
   * Whether `stage` is one that Auto speed tells (`main`) or that stepping does (`detail`), and which server stepping
   * followed. By default, it is stepping that follows the selected server.
   */
  readonly telling?: StoredTelling | undefined
}

interface StoredTelling {
  readonly level: 'main' | 'detail'
  readonly selected: ServerId | null
  /** How many of Auto speed's beats have passed since the stage, if they were left out while a click was waiting. */
  readonly untoldCount?: number
}

/** Copies only a bookmark's own fields from a larger object, such as a view or a lesson's step. */
export const pickBookmark = ({ at, skip, stage, telling }: Bookmark): Bookmark => ({
  at,
  skip,
  ...(stage !== undefined && { stage }),
  ...(telling !== undefined && { telling }),
})

/** Returns a bookmark that shows what this one does with a server `selected`, whatever is selected later. */
export const withTelling = (bookmark: Bookmark, selected: ServerId | null): Bookmark =>
  pickBookmark({ ...bookmark, telling: bookmark.telling ?? { level: 'detail', selected } })
