/** The same trace as other programs would write it. Each takes lines that all have the whole state. */

import type { TraceOutputLine } from '../writing/run-writer.ts'

type Lines = readonly TraceOutputLine[]

/** So many lines in a hundred are missing. The seed decides which. */
export function dropRandomLines(lines: Lines, percent: number, seed: number): Lines {
  let draw = seed
  return lines.filter(() => {
    draw = (Math.imul(draw, 1103515245) + 12345) >>> 0
    return (draw >>> 8) % 100 >= percent
  })
}

/** Nothing says that a server crashed and started again. */
export function dropRestartLines(lines: Lines): Lines {
  const started = new Set<number>()
  return lines.filter(({ node, event }) => {
    const isFirst = !started.has(node)
    started.add(node)
    return isFirst || (event !== 'crash' && event !== 'start')
  })
}

const HANDLED = ['start', 'timeout', 'recv', 'propose']

/** As a Go program for a course writes it: servers from 0, a dummy entry, and only what a handler sees. */
export const toCourseLabFormat = (lines: Lines): Lines =>
  lines
    .filter(({ event }) => HANDLED.includes(event))
    .map((line) => {
      const { node, peer, vote, type, snap } = line
      const terms = (line['log'] as readonly (readonly [number, string])[]).map(([term]) => term)
      return {
        ...line,
        node: node - 1,
        ...(typeof peer === 'number' ? { peer: peer - 1 } : {}),
        vote: typeof vote === 'number' ? vote - 1 : -1,
        type: `*raft.${type}${`${type}`.endsWith('Reply') ? '' : 'Args'}`,
        log: snap === undefined ? [0, ...terms] : terms,
      }
    })

/** One server after the other, each with a clock of its own. */
export const groupLinesByServer = (lines: Lines): Lines =>
  [...new Set(lines.map(({ node }) => node))].flatMap((server) =>
    lines
      .filter(({ node }) => node === server)
      .map((line) => ({ ...line, t: line.t + ((server * 7) % 5) * 80_000 })),
  )

/** Sorted by such clocks. */
export const sortBySkewedClocks = (lines: Lines): Lines =>
  [...groupLinesByServer(lines)].sort((a, b) => a.t - b.t)
