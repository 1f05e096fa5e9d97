// Transforms that imitate other implementations' logging. Every input line must contain the full server
// state.

import type { TraceOutputLine } from '../writing/trace-writer.ts'

type Lines = readonly TraceOutputLine[]

/** Drops about `percent`% of the lines, chosen deterministically from `seed`. */
export function dropRandomLines(lines: Lines, percent: number, seed: number): Lines {
  let draw = seed
  return lines.filter(() => {
    draw = (Math.imul(draw, 1103515245) + 12345) >>> 0
    return (draw >>> 8) % 100 >= percent
  })
}

/** Drops all crash and restart lines, keeping each server's initial start. */
export function dropRestartLines(lines: Lines): Lines {
  const started = new Set<number>()
  return lines.filter(({ node, event }) => {
    const isFirst = !started.has(node)
    started.add(node)
    return isFirst || (event !== 'crash' && event !== 'start')
  })
}

const HANDLED = ['start', 'timeout', 'recv', 'propose']

/**
 * Imitates a course lab written in Go: 0-based server IDs, a dummy first log entry, and only handler events.
 */
export const toCourseLabFormat = (lines: Lines): Lines =>
  lines
    .filter(({ event }) => HANDLED.includes(event))
    .map((line) => {
      const { node, peer, vote, type, snap, members } = line
      const terms = (line['log'] as readonly (readonly [number, string])[]).map(([term]) => term)
      return {
        ...line,
        node: node - 1,
        ...(typeof peer === 'number' ? { peer: peer - 1 } : {}),
        vote: typeof vote === 'number' ? vote - 1 : -1,
        members: Array.isArray(members) ? members.map((id) => id - 1) : members,
        type: `*raft.${type}${`${type}`.endsWith('Reply') ? '' : 'Args'}`,
        log: snap === undefined ? [0, ...terms] : terms,
      }
    })

/** Groups the lines by server and gives each server's clock a different offset. */
export const groupLinesByServer = (lines: Lines): Lines =>
  [...new Set(lines.map(({ node }) => node))].flatMap((server) =>
    lines
      .filter(({ node }) => node === server)
      .map((line) => ({ ...line, t: line.t + ((server * 7) % 5) * 80_000 })),
  )

/** Gives each server's clock a different offset, then sorts the lines by timestamp. */
export const sortBySkewedClocks = (lines: Lines): Lines =>
  [...groupLinesByServer(lines)].sort((a, b) => a.t - b.t)
