/** Whether the page is wide enough to begin with everything open. */
export const isWideWindow = (): boolean => (globalThis.innerWidth ?? Infinity) >= 1280
