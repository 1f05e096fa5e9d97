export const isWideWindow = (): boolean => (globalThis.innerWidth ?? Infinity) >= 1280
