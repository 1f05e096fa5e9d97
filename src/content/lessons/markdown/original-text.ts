// The text of a lesson's file, sorted by what it describes. With it, an edit changes only its own part of the file.

import type { Scenario } from '#core/scenario/scenario.ts'
import { getWrittenSection } from '../include.ts'
import type { LessonStep } from '../lesson.ts'
import { type FrontMatterFields, frontMatterSyntax, RECAP_ID } from './fields.ts'
import { omitSolution } from './goal.ts'
import type { ParsedLesson } from './parse-lesson.ts'
import { readMap } from './syntax.ts'

/** How each piece of a lesson was written. */
export interface OriginalText {
  readonly head?: { readonly text: string; readonly fields: FrontMatterFields }
  /** The `#` headings, with the ID of the step below each. */
  readonly headings: readonly { readonly section: string; readonly stepId: string; readonly text: string }[]
  /** The pieces that yield no step, such as an `include` of nothing that exists, with the ID of the next step if any. */
  readonly leftovers: readonly { readonly stepId: string | undefined; readonly text: string }[]
  /** The steps by their ID, and the `include` blocks by that of their first step. */
  readonly steps: ReadonlyMap<string, WrittenSteps>
  readonly recap?: string
}

interface WrittenSteps {
  readonly text: string
  readonly steps: readonly LessonStep[]
  /** Whether the step has the field `at`. */
  readonly hasTime?: boolean
  /** Whether a `#` heading is right above the step, and so below any `scenario` block. */
  readonly hasHeadingLast?: boolean
  /** The step before it in its scene. */
  readonly previous?: LessonStep | undefined
  readonly scene?: WrittenScene
}

/** The `scenario` blocks before the first step of a scene. The default scene has none. */
interface WrittenScene {
  readonly text: string
  /** The scene that they describe. */
  base: Scenario
  /** The earlier scenes that they refer to. */
  readonly needs: readonly WrittenScene[]
}

/** Stands for the original of a lesson that has never been a file. */
export const NO_ORIGINAL: OriginalText = { headings: [], leftovers: [], steps: new Map() }

/** Sorts the text of a parsed lesson. */
export function readOriginalText({ lesson, document, lines }: ParsedLesson): OriginalText {
  const [first, ...pieces] = document.pieces
  const head = { text: first?.text ?? '', fields: frontMatterSyntax.read(document.frontMatter) }
  const headings: OriginalText['headings'][number][] = []
  const leftovers: OriginalText['leftovers'][number][] = []
  const written = new Map<string, WrittenSteps>()
  const definers = new Map<unknown, WrittenScene>()
  let recap = ''
  let titles: string[] = []
  let blocks: string[] = []
  let references: { id: unknown; from: unknown }[] = []
  let scene: WrittenScene | undefined
  let previous: LessonStep | undefined
  for (const [i, { kind, line, text }] of pieces.entries()) {
    if (kind === 'group') titles.push(text)
    if (kind === 'scenario') blocks.push(text)
    const section = document.sections.find((other) => other.line === line)
    if (section?.id === RECAP_ID) recap = [...titles.splice(0), text].join('\n\n')
    const steps = lesson.steps.filter((_, j) => lines[j] === line)
    const [step] = steps
    if (kind === 'include' && step === undefined)
      leftovers.push({ stepId: lesson.steps[lines.findIndex((other) => other > line)]?.id, text })
    if (step === undefined) continue
    if (titles.length > 0)
      headings.push({ section: getWrittenSection(step), stepId: step.id, text: titles.join('\n\n') })
    titles = []
    for (const fields of section?.scenarios.map(readMap) ?? [])
      references.push({ id: fields.get('id')?.value, from: fields.get('from')?.value })
    if (section === undefined || step.scene === null) {
      written.set(step.id, { text, steps })
      continue
    }
    if (scene === undefined || blocks.length > 0) {
      const needs = references.flatMap(({ from }) => definers.get(from) ?? [])
      scene = { text: blocks.join('\n\n'), base: step.scene, needs }
      for (const { id } of references) if (id !== undefined) definers.set(id, scene)
      ;[blocks, references, previous] = [[], [], undefined]
    }
    scene.base = omitSolution(scene.base, step) ?? scene.base
    written.set(step.id, {
      text,
      steps,
      hasTime: readMap(section.fields).has('at'),
      hasHeadingLast: pieces[i - 1]?.kind === 'group',
      previous,
      scene,
    })
    previous = step
  }
  leftovers.push(...titles.map((text) => ({ stepId: undefined, text })))
  return { head, headings, leftovers, steps: written, recap }
}

/** Matches the YAML at the start of a piece, and captures what precedes it, the YAML, and what follows it. */
const YAML_IN_PIECE = /^(---\n|```\w+\n)(.*?\n)((?:---|```).*)|^(##[^\n]*\n+)((?:>[^\n]*(?:\n|$))+)(.*)/s
/** Captures a line's code and its comment. A `#` in a message's name follows no space, and one in quotes is text. */
const YAML_COMMENT = /^((?:"[^"]*"|[^"])*?)(?:^|[ >])(#.*)$/

/**
 * Copies the comments of a piece's former text into its new text. A YAML comment goes above the line that it was
 * beside or above if that still exists, and otherwise to the top.
 */
export function carryComments(former: string | undefined, text: string): string {
  if (former === undefined || former.startsWith('##') !== text.startsWith('##')) return text
  const [, yaml, rest] = splitAtYaml(former)
  const [start, newYaml, end] = splitAtYaml(text)
  const lines = newYaml.split('\n')
  const bare = (line: string) => line.replace(/^[ >]+/, '').trimEnd()
  let comments: string[] = []
  for (const line of `${yaml}\n`.split('\n')) {
    const [, code = line, comment] = YAML_COMMENT.exec(line) ?? []
    if (comment !== undefined) comments.push(comment)
    if (bare(code) === '' && line !== '') continue
    const index = Math.max(
      0,
      lines.findIndex((other) => other !== '' && bare(other) === bare(code)),
    )
    const indent = /^[ >]*/.exec(lines[index] ?? '')?.[0]
    lines.splice(index, 0, ...comments.map((comment) => indent + comment))
    comments = []
  }
  // Below a step or an `include` block, HTML comments are speaker notes, which the new text has already.
  const asides = /^(---|```scenario)/.test(former) ? (rest.match(/^<!--.*?-->/gms) ?? []) : []
  return [start + lines.join('\n') + end, ...asides].join('\n\n')
}

function splitAtYaml(piece: string): [before: string, yaml: string, after: string] {
  const [before = piece, yaml = '', after = ''] =
    YAML_IN_PIECE.exec(piece)
      ?.slice(1)
      .filter((group) => group !== undefined) ?? []
  return [before, yaml, after]
}
