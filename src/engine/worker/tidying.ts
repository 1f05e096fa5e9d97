import { collectGarbageNow } from '../../core/base/collect-garbage.ts'
import type { Frame } from '../protocol/protocol.ts'

/** A way of so many answers has taken more than a second. */
const LONG_WAY = 20

/** On a long way the browser gives the worker some 80 MB of room for garbage, and takes it back only minutes later. */
export class Tidying {
  private answers = 0
  private events = 0
  private readonly tidy: () => void

  constructor(tidy = collectGarbageNow) {
    this.tidy = tidy
  }

  /** Tidies up at the end of a long way, while the viewer still waits for it. Not after "Stop": they wait no longer then. */
  before({ reached, events }: Pick<Frame, 'reached' | 'events'>): void {
    if (reached && this.answers >= LONG_WAY && events > this.events) this.tidy()
    this.answers = reached ? 0 : this.answers + 1
    this.events = events
  }
}
