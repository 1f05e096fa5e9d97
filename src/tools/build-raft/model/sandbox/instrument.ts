// Rewrites a learner's program so that it reports which of its lines run. The page uses this to highlight lines, and to
// name the line that is responsible for a failure. The sandbox's interpreter has no debugger that could do so.
//
// The reports go to an object called the probe, here `P`. A statement `send(…)` on lines 7 to 9 becomes:
//
//   { P.ran[P.line = 7] = 9; send(…); P.after(7) }
//
// This records that line 7 is running and that lines 7 to 9 have run. Afterward, the probe looks for changed variables.

import { type AnyNode, parse } from 'acorn'
import { fullAncestor } from 'acorn-walk'
import { ProgramError } from './program-error.ts'

/** The name of the object to which an instrumented program reports. */
export const PROBE = '$whitewater'

/**
 * A program that reports to the probe in four ways:
 * - It sets `PROBE.line` before each statement.
 * - It calls `PROBE.after` after each expression statement, which may have assigned to a variable.
 * - It sets `PROBE.ran[firstLine] = lastLine` for each statement and function that runs. It does the same for an
 *   operand that may be skipped, such as the right side of `&&`.
 * - It calls `PROBE.at` just before a send or an apply, to set `PROBE.line` to the line of that call.
 */
export interface InstrumentedProgram {
  /** The rewritten source, which has the same line numbers as the original. */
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
  /** The nodes that report whether they run, in source order. A node replaces the ones inside it when it is added. */
  private readonly tracked: AnyNode[] = []

  trackFunctionBody(node: AnyNode): void {
    const line = startLine(node)
    this.registerRange(node)
    const afterBrace = node.start + 1
    this.prepend(afterBrace, `${PROBE}.ran[${line}]=${line};`)
  }

  /** Turns `operand` into `(report, operand)`. */
  trackOperand(node: AnyNode): void {
    const lastLine = this.registerRange(node)
    this.surround(node, `(${PROBE}.ran[${startLine(node)}]=${lastLine},`, ')')
  }

  /**
   * In a call that sends or applies, sets `PROBE.line` again after the last argument. Evaluating the arguments can run
   * other lines, to which the call would otherwise be attributed. Ignores other nodes.
   */
  trackApiCall(node: AnyNode): void {
    const argument = findLastApiArgument(node)
    if (argument !== undefined) this.surround(argument, `${PROBE}.at(${startLine(node)},(`, '))')
  }

  /** Tracks a variable declaration, an expression statement or a control statement. Ignores other nodes. */
  trackStatement(node: AnyNode, parentType: string): void {
    const line = startLine(node)
    const reportLines = () => {
      const lastLine = this.registerRange(node)
      return `${PROBE}.ran[${PROBE}.line=${line}]=${lastLine};`
    }
    // A statement and its report are wrapped in braces, so that they still form one statement. A declaration is not,
    // because braces would end its scope. A labeled control statement is skipped, because
    // braces would separate it from its label.
    if (node.type === 'VariableDeclaration' && STATEMENT_LISTS.includes(parentType))
      this.surround(node, reportLines(), ';')
    else if (node.type === 'ExpressionStatement')
      this.surround(node, `{${reportLines()}`, `;${PROBE}.after(${line})}`)
    else if (CONTROL_STATEMENT.test(node.type) && parentType !== 'LabeledStatement')
      this.surround(node, `{${reportLines()}`, '}')
  }

  /** Returns `source` with all the collected text. Where one node ends and another starts, the closing comes first. */
  insertInto(source: string): string {
    const { openings, closings } = this
    const offsets = [...new Set([0, ...openings.keys(), ...closings.keys()])].sort((a, b) => a - b)
    return offsets
      .map((at, i) => (closings.get(at) ?? '') + (openings.get(at) ?? '') + source.slice(at, offsets[i + 1]))
      .join('')
  }

  /**
   * Marks a node as tracked, and returns the last line of the range that it reports when it runs. The range ends with
   * the node's condition, if it has one. It also ends before the first tracked node inside, which reports for itself.
   */
  private registerRange(node: AnyNode): number {
    const { tracked } = this
    // Inner nodes are visited first, so they are the ones at the end of `tracked` that do not start before this node.
    const firstInnerIndex = tracked.findLastIndex(({ start }) => start < node.start) + 1
    const innerNodes = tracked.splice(firstInnerIndex)
    tracked.push(node)
    let lastLine = endLine(findCondition(node) ?? node)
    for (const inner of innerNodes) lastLine = Math.min(lastLine, startLine(inner) - 1)
    return Math.max(startLine(node), lastLine)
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

const startLine = (node: AnyNode) => node.loc?.start.line ?? 1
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

/** If a node calls one of the `Server` methods that send or apply, returns its last argument that is not a spread. */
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
    // The parser ends its message with "(line:column)".
    const message = error.message.replace(/ \(\d+:\d+\)$/, '')
    throw new ProgramError({ kind: 'syntax', message }, loc?.line ?? 1)
  }
}
