// A finding names the line that is responsible. The interpreter has no debugger, so the program reports its own lines.

import { type AnyNode, parse } from 'acorn'
import { fullAncestor } from 'acorn-walk'
import { ProgramError } from './program-error.ts'

/** The name of the object to which an instrumented program reports. */
export const PROBE = '$whitewater'

/**
 * A program that sets `PROBE.line` before each statement, and calls `PROBE.after` after those that can assign. It also
 * maps the first line of each statement, function and optional operand that runs to its last, in `PROBE.ran`.
 */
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
  /** The code that reports for itself whether it runs, apart from what lies inside other such code. */
  const parts: AnyNode[] = []
  const addPart = (node: AnyNode) => {
    let last = endLine(findCondition(node) ?? node)
    while ((parts.at(-1)?.start ?? -1) >= node.start) last = Math.min(last, startLine(parts.pop()) - 1)
    parts.push(node)
    return Math.max(startLine(node), last)
  }
  // The walk visits inner nodes first, so later insertions go around earlier ones.
  const surround = ({ start, end }: AnyNode, opening: string, closing: string) => {
    before.set(start, opening + (before.get(start) ?? ''))
    after.set(end, (after.get(end) ?? '') + closing)
  }
  fullAncestor(parseProgram(source), (node, _, ancestors) => {
    const line = startLine(node)
    const parent = ancestors.at(-2)?.type ?? 'Program'
    const isMember = node.type === 'MethodDefinition' || node.type === 'PropertyDefinition'
    if (isMember && node.key.type === 'Identifier') memberLines.set(node.key.name, line)
    if (node.type === 'BlockStatement' && parent.includes('Function')) {
      addPart(node)
      before.set(node.start + 1, `${PROBE}.ran[${line}]=${line};${before.get(node.start + 1) ?? ''}`)
    }
    if (isOptionalOperand(node, ancestors.at(-2)))
      surround(node, `(${PROBE}.ran[${line}]=${addPart(node)},`, ')')
    // Working out an argument can run other lines, which are not to blame for the call.
    const argument = findLastApiArgument(node)
    if (argument !== undefined) surround(argument, `${PROBE}.at(${line},(`, '))')
    const mark = () => `${PROBE}.ran[${PROBE}.line=${line}]=${addPart(node)};`
    // Braces would end a declaration's scope, or separate a loop from its label.
    if (node.type === 'VariableDeclaration' && STATEMENT_LISTS.includes(parent)) surround(node, mark(), ';')
    else if (node.type === 'ExpressionStatement') surround(node, `{${mark()}`, `;${PROBE}.after(${line})}`)
    else if (CONTROL_STATEMENT.test(node.type) && parent !== 'LabeledStatement')
      surround(node, `{${mark()}`, '}')
  })
  const offsets = [...new Set([0, ...before.keys(), ...after.keys()])].sort((a, b) => a - b)
  const pieces = offsets.map(
    (at, i) => (after.get(at) ?? '') + (before.get(at) ?? '') + source.slice(at, offsets[i + 1]),
  )
  return { source: pieces.join(''), memberLines }
}

const STATEMENT_LISTS = ['Program', 'BlockStatement', 'SwitchCase']
const CONTROL_STATEMENT = /^(If|Switch|Return|Break|Continue|Throw|While|DoWhile|For|ForIn|ForOf)Statement$/

const startLine = (node: AnyNode | undefined) => node?.loc?.start.line ?? 1
const endLine = (node: AnyNode) => node.loc?.end.line ?? 1

/** Returns what a statement or an operator evaluates to choose among its other parts. */
function findCondition(node: AnyNode): AnyNode | null | undefined {
  if (node.type === 'SwitchStatement') return node.discriminant
  if (node.type === 'ForOfStatement' || node.type === 'ForInStatement') return node.right
  if (node.type === 'LogicalExpression') return node.left
  return 'test' in node ? node.test : undefined
}

/** Whether a node is an operand of `&&`, `||`, `??` or `?:` that may be skipped, and starts a line below the condition. */
function isOptionalOperand(node: AnyNode, parent: AnyNode | undefined): boolean {
  const isChoice = parent?.type === 'LogicalExpression' || parent?.type === 'ConditionalExpression'
  return isChoice && startLine(node) > endLine(findCondition(parent) ?? parent)
}

function findLastApiArgument(node: AnyNode): AnyNode | undefined {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined
  const { property } = node.callee
  const isApiCall =
    property.type === 'Identifier' && /^(sendRequestVote|sendAppendEntries|apply)$/.test(property.name)
  return isApiCall ? node.arguments.findLast(({ type }) => type !== 'SpreadElement') : undefined
}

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
