let nextTick: (time: number) => void = () => undefined
let clock = 0

/** From here on, the browser's pictures come when the test says so. */
export function stubAnimationFrames(): void {
  globalThis.requestAnimationFrame = (tick) => {
    nextTick = tick
    return 0
  }
}

/** Lets the browser draw so many pictures, 16 ms apart. */
export function runAnimationFrames(times = 1): void {
  for (let i = 0; i < times; i++) {
    clock += 16
    nextTick(clock)
  }
}
