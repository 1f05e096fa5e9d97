// The ways in which a learner's Raft program can fail as a program, as opposed to breaking a rule of Raft.

/** The longest source of a program, in UTF-16 code units. */
export const MAX_PROGRAM_LENGTH = 100_000

/** Why a learner's program cannot go on. Texts come from the program or its parser, and are not translated. */
export type ProgramFault =
  | { readonly kind: 'syntax' | 'exception'; readonly message: string }
  | { readonly kind: 'noClass' | 'tooSlow' | 'outOfMemory' | 'tooDeep' | 'tooLong' | 'tooLarge' | 'async' }
  /** The program produced a value that the API does not allow. */
  | {
      readonly kind: 'malformed'
      /** The expression at fault, such as `reply.term`. */
      readonly name: string
      /** The start of the value's JSON. */
      readonly value: string
      readonly expected: 'integer' | 'boolean' | 'object' | 'array' | 'peer' | 'vote' | 'role' | 'placeholder'
    }

/** Whether the interpreter is in working order after a fault, so that it can start the program again. */
export const isRecoverableFault = ({ kind }: ProgramFault): boolean =>
  kind === 'exception' || kind === 'malformed'

/** Ends a run because of the learner's program. `line` counts from 1 in its source. */
export class ProgramError extends Error {
  readonly fault: ProgramFault
  readonly line: number

  constructor(fault: ProgramFault, line: number) {
    super(`${fault.kind} at line ${line}`)
    this.fault = fault
    this.line = line
  }
}
