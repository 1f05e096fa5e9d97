// A finding names the line that is responsible. The interpreter has no debugger, so the program reports its own lines.

import { type AnyNode, parse } from 'acorn'
import { fullAncestor } from 'acorn-walk'
import { ProgramError } from './program-error.ts'

/** The name of the object to which an instrumented program reports. */
export const PROBE = '$whitewater'

/** A program that sets `PROBE.line` before each statement, and calls `PROBE.after` after those that can assign. */
export interface InstrumentedProgram {
  /** It has the same line numbers as the original. */
  readonly source: string
  /** The line on which each method or field of a class is declared. */
  readonly memberLines: ReadonlyMap<string, number>
}

/**
 * Adds line tracking to a learner's program.
 * @throws ProgramError if the program is not valid JavaScript.
 */
export function instrumentProgram(source: string): InstrumentedProgram {
  const before = new Map<number, string>()
  const after = new Map<number, string>()
  const memberLines = new Map<string, number>()
  // The walk visits inner nodes first, so later insertions go around earlier ones.
  const surround = ({ start, end }: AnyNode, opening: string, closing: string) => {
    before.set(start, opening + (before.get(start) ?? ''))
    after.set(end, (after.get(end) ?? '') + closing)
  }
  fullAncestor(parseProgram(source), (node, _, ancestors) => {
    const line = node.loc?.start.line ?? 1
    const parent = ancestors.at(-2)?.type ?? 'Program'
    const isMember = node.type === 'MethodDefinition' || node.type === 'PropertyDefinition'
    if (isMember && node.key.type === 'Identifier') memberLines.set(node.key.name, line)
    const mark = `${PROBE}.line=${line};`
    // Braces would end a declaration's scope, or separate a loop from its label.
    if (node.type === 'VariableDeclaration' && STATEMENT_LISTS.includes(parent)) surround(node, mark, ';')
    else if (node.type === 'ExpressionStatement') surround(node, `{${mark}`, `;${PROBE}.after(${line})}`)
    else if (CONTROL_STATEMENT.test(node.type) && parent !== 'LabeledStatement')
      surround(node, `{${mark}`, '}')
  })
  const offsets = [...new Set([0, ...before.keys(), ...after.keys()])].sort((a, b) => a - b)
  const parts = offsets.map(
    (at, i) => (after.get(at) ?? '') + (before.get(at) ?? '') + source.slice(at, offsets[i + 1]),
  )
  return { source: parts.join(''), memberLines }
}

const STATEMENT_LISTS = ['Program', 'BlockStatement', 'SwitchCase']
const CONTROL_STATEMENT = /^(If|Switch|Return|Throw|While|DoWhile|For|ForIn|ForOf)Statement$/

function parseProgram(source: string) {
  try {
    return parse(source, { ecmaVersion: 2023, locations: true, allowHashBang: false })
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    const { loc } = error as SyntaxError & { readonly loc?: { readonly line: number } }
    throw new ProgramError(
      { kind: 'syntax', message: error.message.replace(/ \(\d+:\d+\)$/, '') },
      loc?.line ?? 1,
    )
  }
}
