import type { Frame } from './protocol.ts'

/** A way of so many answers has taken more than a second. */
const LONG_WAY = 20
/** The most that Chromium lets a script ask for, and more than it can give. */
const TOO_MANY_BYTES = 2 ** 35 - 1

/**
 * On a long way the browser gives the worker some 80 MB of room for garbage, and takes it back only minutes later. No script
 * can ask for that directly. But before a browser refuses memory, it frees all that it can.
 */
export class Tidying {
  private answers = 0
  private events = 0
  private readonly tidy: () => void

  constructor(tidy = askForTooMuch) {
    this.tidy = tidy
  }

  /** Tidies up at the end of a long way, while the viewer still waits for it. Not after "Stop": they wait no longer then. */
  before({ reached, events }: Pick<Frame, 'reached' | 'events'>): void {
    if (reached && this.answers >= LONG_WAY && events > this.events) this.tidy()
    this.answers = reached ? 0 : this.answers + 1
    this.events = events
  }
}

function askForTooMuch(): void {
  try {
    Reflect.construct(ArrayBuffer, [TOO_MANY_BYTES])
  } catch {
    // As expected. Where it is granted, it is never touched, and so takes no memory.
  }
}
