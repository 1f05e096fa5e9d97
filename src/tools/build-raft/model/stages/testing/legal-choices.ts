import { cross } from 'd3-array'
import { assert } from '#core/base/assert.ts'
import { SOLUTION_PROGRAM } from '../programs.ts'

/** What Raft leaves to its implementer. */
export interface LegalChoices {
  /** Whether a new leader appends a no-op. */
  readonly noOp: boolean
  /** The most entries in one request. */
  readonly batch: number
  /** How far a rejection lowers nextIndex. */
  readonly backUp: 'byOne' | 'byTerm' | 'toLength'
  /** When the leader sends a new command, a retry or the next batch. */
  readonly sends: 'atOnce' | 'withHeartbeat'
}

/** Every combination of the choices. */
export const LEGAL_CHOICES: readonly LegalChoices[] = cross(
  cross([true, false], [5, 1, 256, Infinity]),
  cross(['byOne', 'byTerm', 'toLength'] as const, ['withHeartbeat', 'atOnce'] as const),
  ([noOp, batch], [backUp, sends]) => ({ noOp, batch, backUp, sends }),
)

/** Replaces a passage that occurs exactly once in a program, by default the solution. */
export function edit(from: string, to: string, source = SOLUTION_PROGRAM): string {
  assert(source.split(from).length === 2, `“${from}” occurs once`)
  return source.replace(from, to)
}

/** The highest nextIndex that a follower suggests when it rejects a request. */
const SUGGESTED_INDEX = {
  byOne: 'prevLogIndex',
  byTerm:
    'this.log[prevLogIndex] ? this.log.findIndex((e) => e.term === this.log[prevLogIndex].term) : this.log.length',
  toLength: 'this.log.length',
}

/** Returns the solution with the given choices. It keeps the passages that `PLANTED_BUGS` replace. */
export function writeProgramWith({ noOp, batch, backUp, sends }: LegalChoices): string {
  let source = SOLUTION_PROGRAM
  const replace = (from: string, to: string) => {
    source = edit(from, to, source)
  }
  const append = (passage: string, added: string) => replace(passage, passage + added)
  if (noOp)
    append(
      "this.role = 'leader'",
      '\nthis.log.push({ term: this.currentTerm, command: null }); this.persist()',
    )
  append('slice(prevLogIndex + 1)', `.slice(0, ${batch})`)
  append('return { term, success: false', `, suggested: ${SUGGESTED_INDEX[backUp]}`)
  append('this.nextIndex[peer]--', '\nthis.nextIndex[peer] = Math.min(this.nextIndex[peer], reply.suggested)')
  if (sends === 'atOnce') {
    append(
      'this.nextIndex[peer] = index + 1',
      `\nif (request.entries.length === ${batch}) this.replicate(peer)`,
    )
  } else {
    replace('this.onHeartbeatTimeout()\n    return true', 'return true')
    replace('return this.replicate(peer)', 'return')
  }
  return source
}
