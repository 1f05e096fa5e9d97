/** Signals a programming error: an internal assertion was false. */
export class AssertionFailedError extends Error {
  /** The condition that was expected to hold, in words. */
  readonly assumed: string

  constructor(assumed: string) {
    super(`Assertion failed: ${assumed}`)
    this.assumed = assumed
  }
}

/**
 * Checks an internal invariant. Do not use it to validate user input.
 * @param assumed The condition in words, for the error message, such as `'the operation is open'`.
 * @throws AssertionFailedError if the condition is false.
 */
export function assert(condition: boolean, assumed: string): asserts condition {
  if (!condition) throw new AssertionFailedError(assumed)
}

/** Exhaustiveness check for the `default` branch of a `switch`: an unhandled case fails to compile. */
export function unreachable(value: never): never {
  throw new Error(`Unreachable: ${JSON.stringify(value)}`)
}
