/** Returns a random simulation seed from 0 to 2³² − 1. */
export const randomSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0

/** Returns an alphanumeric id made from 64 random bits. */
export const createRandomId = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (n) => n.toString(36)).join('')
