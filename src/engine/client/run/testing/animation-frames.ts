import { vi } from 'vitest'

let nextTick: (time: number) => void = () => undefined
let clock = 0

/** Stubs `requestAnimationFrame`, so that callbacks run only in `runStubbedAnimationFrames`. */
export function stubAnimationFrames(): void {
  vi.stubGlobal('requestAnimationFrame', (tick: typeof nextTick) => {
    nextTick = tick
    return 0
  })
}

/** Runs `times` stubbed animation frames, 16 ms apart. */
export function runStubbedAnimationFrames(times = 1): void {
  for (let i = 0; i < times; i++) {
    clock += 16
    nextTick(clock)
  }
}
