// Where there is much memory, Chromium lets a thread's garbage grow to several times what the thread holds. No script can
// ask it to collect. But it does so when a script asks for much memory. Memory that is never touched takes no room.

/** The most that Chromium lets a script ask for, and more than it can give. */
const TOO_MANY_BYTES = 2 ** 35 - 1
const MANY_BYTES = 2 ** 28

/** Frees all that can be freed. The thread waits meanwhile: the more it holds, the longer. */
export const collectGarbageNow = (): void => borrow(TOO_MANY_BYTES)

/** Starts an ordinary collection, which goes on beside the thread's work. */
export const collectGarbageSoon = (): void => borrow(MANY_BYTES)

function borrow(bytes: number): void {
  // It has to go back at once. While it counts as held, the browser allows all the more garbage.
  if (!('transfer' in ArrayBuffer.prototype)) return
  try {
    const buffer = new ArrayBuffer(bytes) as ArrayBuffer & { transfer(length: number): unknown }
    buffer.transfer(0)
  } catch {
    // Refused: the browser has collected before it gave up.
  }
}
