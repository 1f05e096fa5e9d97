// A program's fields can hold anything, so its state cannot be copied into a keyframe. But that state depends only on
// the calls since the server started. Known history therefore reads the recorded results, and a new future first repeats
// those calls on a fresh instance.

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
  readonly inspection: CallInspection | null
  /** What the server would restart with after the call, or `null` if it has saved nothing. */
  readonly disk: SavedState | null
  /** The `size` of the server's results up to this one. */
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

  /** Makes a server's call number `index`. If another call was recorded there, it and the later ones are forgotten. */
  call(index: number, call: HandlerCall, peers: readonly number[]): JournalEntry {
    const entries = this.entries.get(call.server) ?? []
    this.entries.set(call.server, entries)
    const known = entries[index]
    if (known !== undefined && dequal(known.call, call)) return known
    entries.length = index
    const mustRepeat = known !== undefined && call.start === undefined
    const repeated = mustRepeat ? entries.slice(entries.findLastIndex((entry) => entry.call.start)) : []
    const { disk = null, totalSize = 0 } = entries.at(-1) ?? {}
    let entry: JournalEntry
    try {
      for (const earlier of repeated) this.sandbox.call(earlier.call, peers)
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
