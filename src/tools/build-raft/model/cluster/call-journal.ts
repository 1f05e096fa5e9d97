// Records every call of a handler in a learner's program, so that a run of that program can be rewound.
//
// The simulator normally rewinds by restoring a copy of the state, but a program's fields can hold anything and cannot
// be copied. However, a server's state depends only on the calls since it last started. So replaying the same history
// reads the recorded results, without running the program. When an edit leads to a different call, the journal first
// rebuilds the server's state by repeating the earlier calls on a fresh instance.

import { dequal } from 'dequal'
import type { CallInspection, HandlerCall, HandlerResult, SavedState } from '../sandbox/handler-call.ts'
import { ProgramError } from '../sandbox/program-error.ts'
import type { ProgramSandbox } from '../sandbox/sandbox.ts'

/** What a journal needs of a sandbox. */
export type CallableProgram = Pick<ProgramSandbox, 'call' | 'inspectFailedCall'>

/** A call of a handler, and what came of it. */
export interface JournalEntry {
  readonly call: HandlerCall
  readonly result: HandlerResult | ProgramError
  /** The lines that ran, the fields and the console output, for display. After an error, they may be unavailable. */
  readonly inspection: CallInspection | null
  /** What the server would restart with after the call, or `null` if it has saved nothing. */
  readonly disk: SavedState | null
  /** The combined size of the server's results up to and including this one, in characters of JSON. */
  readonly totalSize: number
}

/** Bounds the memory that one server's results can take outside the sandbox, in characters of JSON. */
const MAX_TOTAL_SIZE = 40_000_000

/** The calls of one run, by server. Nothing else may call the sandbox while the journal is in use. */
export class CallJournal {
  private readonly sandbox: CallableProgram
  private readonly entries = new Map<number, JournalEntry[]>()

  constructor(sandbox: CallableProgram) {
    this.sandbox = sandbox
  }

  /** Returns a server's call number `index`, counting from 0. */
  get(server: number, index: number): JournalEntry | undefined {
    return this.entries.get(server)?.[index]
  }

  /**
   * Makes a server's call number `index`, or returns the recorded entry if the same call was made there before.
   * If a different call was recorded there, it and the later ones are forgotten. An error in the program is not thrown,
   * but becomes the entry's `result`.
   */
  call(index: number, call: HandlerCall, peers: readonly number[]): JournalEntry {
    const entries = this.entries.get(call.server) ?? []
    this.entries.set(call.server, entries)
    const recorded = entries[index]
    if (recorded !== undefined && dequal(recorded.call, call)) return recorded
    entries.length = index
    // If calls were just forgotten, the instance in the sandbox has already run them. It has to be rebuilt, unless
    // this call starts a new instance anyway.
    const mustRebuild = recorded !== undefined && call.start === undefined
    const callsToRepeat = mustRebuild ? listSinceLastStart(entries) : []
    const { disk = null, totalSize = 0 } = entries.at(-1) ?? {}
    let entry: JournalEntry
    try {
      for (const earlier of callsToRepeat) this.sandbox.call(earlier.call, peers)
      const result = this.sandbox.call(call, peers)
      if (totalSize > MAX_TOTAL_SIZE) throw new ProgramError({ kind: 'tooLarge' }, result.lines.first)
      entry = {
        call,
        result,
        inspection: result.inspection,
        disk: result.saved ?? call.start?.saved ?? disk,
        totalSize: totalSize + result.size,
      }
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error
      entry = { call, result: error, inspection: this.sandbox.inspectFailedCall(), disk, totalSize }
    }
    entries.push(entry)
    return entry
  }
}

/** Returns a server's entries from the call that last started it onward. */
const listSinceLastStart = (entries: readonly JournalEntry[]): JournalEntry[] =>
  entries.slice(entries.findLastIndex((entry) => entry.call.start))
