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
  const probes = new ProbeWriter()
  const memberLines = new Map<string, number>()
  fullAncestor(parseProgram(source), (node, _, ancestors) => {
    const parent = ancestors.at(-2)
    const parentType = parent?.type ?? 'Program'
    const isMember = node.type === 'MethodDefinition' || node.type === 'PropertyDefinition'
    if (isMember && node.key.type === 'Identifier') memberLines.set(node.key.name, startLine(node))
    if (node.type === 'BlockStatement' && parentType.includes('Function')) probes.trackFunctionBody(node)
    if (isOptionalOperand(node, parent)) probes.trackOperand(node)
    probes.trackApiCall(node)
    probes.trackStatement(node, parentType)
  })
  return { source: probes.insertInto(source), memberLines }
}

/** Collects the code to insert. Inner nodes must come first, because later insertions go around earlier ones. */
class ProbeWriter {
  /** The text that goes before and after nodes, by offset in the source. */
  private readonly openings = new Map<number, string>()
  private readonly closings = new Map<number, string>()
  /** The code that reports for itself whether it runs, apart from what lies inside other such code. */
  private readonly tracked: AnyNode[] = []

  trackFunctionBody(node: AnyNode): void {
    const line = startLine(node)
    this.claimLines(node)
    const afterBrace = node.start + 1
    this.prepend(afterBrace, `${PROBE}.ran[${line}]=${line};`)
  }

  trackOperand(node: AnyNode): void {
    this.surround(node, `(${PROBE}.ran[${startLine(node)}]=${this.claimLines(node)},`, ')')
  }

  /** Working out an argument can run other lines, which are not to blame for the call. Ignores other nodes. */
  trackApiCall(node: AnyNode): void {
    const argument = findLastApiArgument(node)
    if (argument !== undefined) this.surround(argument, `${PROBE}.at(${startLine(node)},(`, '))')
  }

  /** Tracks a variable declaration, an expression statement or a control statement. Ignores other nodes. */
  trackStatement(node: AnyNode, parentType: string): void {
    const line = startLine(node)
    const mark = () => `${PROBE}.ran[${PROBE}.line=${line}]=${this.claimLines(node)};`
    // Braces would end a declaration's scope, or separate a loop from its label.
    if (node.type === 'VariableDeclaration' && STATEMENT_LISTS.includes(parentType))
      this.surround(node, mark(), ';')
    else if (node.type === 'ExpressionStatement')
      this.surround(node, `{${mark()}`, `;${PROBE}.after(${line})}`)
    else if (CONTROL_STATEMENT.test(node.type) && parentType !== 'LabeledStatement')
      this.surround(node, `{${mark()}`, '}')
  }

  insertInto(source: string): string {
    const { openings, closings } = this
    const offsets = [...new Set([0, ...openings.keys(), ...closings.keys()])].sort((a, b) => a - b)
    return offsets
      .map((at, i) => (closings.get(at) ?? '') + (openings.get(at) ?? '') + source.slice(at, offsets[i + 1]))
      .join('')
  }

  /** Marks a node as tracked, and returns the last line that it reports. Tracked code inside it reports the rest. */
  private claimLines(node: AnyNode): number {
    const { tracked } = this
    let last = endLine(findCondition(node) ?? node)
    while ((tracked.at(-1)?.start ?? -1) >= node.start) last = Math.min(last, startLine(tracked.pop()) - 1)
    tracked.push(node)
    return Math.max(startLine(node), last)
  }

  private surround({ start, end }: AnyNode, opening: string, closing: string): void {
    this.prepend(start, opening)
    this.closings.set(end, (this.closings.get(end) ?? '') + closing)
  }

  private prepend(offset: number, text: string): void {
    this.openings.set(offset, text + (this.openings.get(offset) ?? ''))
  }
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
