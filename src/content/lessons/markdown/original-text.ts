// The text of a lesson's file, sorted by what it describes. With it, an edit changes only its own part of the file.

import type { Scenario } from '#core/scenario/scenario.ts'
import { getWrittenSection } from '../include.ts'
import type { LessonStep } from '../lesson.ts'
import type { Piece } from './document.ts'
import { type FrontMatterFields, frontMatterSyntax, RECAP_ID } from './fields.ts'
import { omitSolution } from './goal.ts'
import type { ParsedLesson } from './parse-lesson.ts'
import type { Section } from './section.ts'
import { readMap } from './syntax.ts'
import type { YamlNode } from './yaml.ts'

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

/** A piece of the file, with what it was parsed into. */
interface ParsedPiece extends Piece {
  readonly section: Section | undefined
  /** A section yields one step unless it is the recap, and an `include` block yields any number. */
  readonly steps: readonly LessonStep[]
}

/** Sorts the text of a parsed lesson by what it describes, so that `formatLesson` can keep whatever was not edited. */
export function readOriginalText(parsed: ParsedLesson): OriginalText {
  const [head, ...pieces] = listParsedPieces(parsed)
  const { headings, recap, trailingHeadings } = attachHeadings(pieces)
  return {
    head: { text: head?.text ?? '', fields: frontMatterSyntax.read(parsed.document.frontMatter) },
    headings,
    leftovers: [
      ...listEmptyIncludes(pieces, parsed),
      ...trailingHeadings.map((text) => ({ stepId: undefined, text })),
    ],
    steps: readWrittenSteps(pieces),
    recap,
  }
}

const listParsedPieces = ({ lesson, document, lines }: ParsedLesson): ParsedPiece[] =>
  document.pieces.map((piece) => ({
    ...piece,
    section: document.sections.find(({ line }) => line === piece.line),
    steps: lesson.steps.filter((_, i) => lines[i] === piece.line),
  }))

/** Gives each `#` heading to the step or the recap below it. The trailing ones have neither. */
function attachHeadings(pieces: readonly ParsedPiece[]) {
  const headings: OriginalText['headings'][number][] = []
  let recap = ''
  let pending: string[] = []
  for (const { kind, text, section, steps } of pieces) {
    const [step] = steps
    if (kind === 'group') pending.push(text)
    else if (section?.id === RECAP_ID) {
      recap = [...pending, text].join('\n\n')
      pending = []
    } else if (step !== undefined && pending.length > 0) {
      headings.push({ section: getWrittenSection(step), stepId: step.id, text: pending.join('\n\n') })
      pending = []
    }
  }
  return { headings, recap, trailingHeadings: pending }
}

function listEmptyIncludes(
  pieces: readonly ParsedPiece[],
  { lesson, lines }: ParsedLesson,
): OriginalText['leftovers'] {
  const findStepBelow = (line: number) => lesson.steps[lines.findIndex((other) => other > line)]
  return pieces
    .filter(({ kind, steps }) => kind === 'include' && steps.length === 0)
    .map(({ line, text }) => ({ stepId: findStepBelow(line)?.id, text }))
}

function readWrittenSteps(pieces: readonly ParsedPiece[]): Map<string, WrittenSteps> {
  const written = new Map<string, WrittenSteps>()
  const scenes = new SceneReader()
  for (const [i, { kind, text, section, steps }] of pieces.entries()) {
    if (kind === 'scenario') scenes.addBlockText(text)
    const [step] = steps
    if (step === undefined) continue
    scenes.addBlockFields(section?.scenarios ?? [])
    // An included step brings its own scene.
    if (section === undefined || step.scene === null) written.set(step.id, { text, steps })
    else
      written.set(step.id, {
        text,
        steps,
        hasTime: readMap(section.fields).has('at'),
        hasHeadingLast: pieces[i - 1]?.kind === 'group',
        ...scenes.addStep(step, step.scene),
      })
  }
  return written
}

/** Follows the scenes of a file from top to bottom. `scenario` blocks start a new one at the next step that shows a cluster. */
class SceneReader {
  private readonly scenesById = new Map<unknown, WrittenScene>()
  private pendingTexts: string[] = []
  private pendingFields: YamlNode[] = []
  private scene: WrittenScene | undefined
  private lastStep: LessonStep | undefined

  addBlockText(text: string): void {
    this.pendingTexts.push(text)
  }

  addBlockFields(blocks: readonly YamlNode[]): void {
    this.pendingFields.push(...blocks)
  }

  /** Takes a step that shows `scenario`, and returns its place among the scenes. */
  addStep(step: LessonStep, scenario: Scenario): Pick<WrittenSteps, 'previous' | 'scene'> {
    if (this.scene === undefined || this.pendingTexts.length > 0) {
      this.scene = this.takePendingScene(scenario)
      this.lastStep = undefined
    }
    const { scene, lastStep: previous } = this
    // A goal's solution is part of the scenario, but is written in the step.
    scene.base = omitSolution(scene.base, step) ?? scene.base
    this.lastStep = step
    return { previous, scene }
  }

  private takePendingScene(base: Scenario): WrittenScene {
    const blocks = this.pendingFields.map(readMap)
    const needs = blocks.flatMap((fields) => this.scenesById.get(fields.get('from')?.value) ?? [])
    const scene = { text: this.pendingTexts.join('\n\n'), base, needs }
    for (const fields of blocks) {
      const id = fields.get('id')?.value
      if (id !== undefined) this.scenesById.set(id, scene)
    }
    this.pendingTexts = []
    this.pendingFields = []
    return scene
  }
}

/** Matches the YAML at the start of a piece, and captures what precedes it, the YAML, and what follows it. */
const YAML_IN_PIECE = /^(---\n|```\w+\n)(.*?\n)((?:---|```).*)|^(##[^\n]*\n+)((?:>[^\n]*(?:\n|$))+)(.*)/s
/** Matches the quote that starts a quoted value. Any other is an ordinary character. */
const OPENING_QUOTE = '(?<=^[ >]*|[:,-] |[[{])"'
/** Captures a line's code and its comment. A `#` in a message's name follows no space, and one in quotes is text. */
const YAML_COMMENT = new RegExp(
  String.raw`^((?:${OPENING_QUOTE}(?:[^"\\]|\\.)*"|(?!${OPENING_QUOTE}).)*?)(?:^|[ >])(#.*)$`,
)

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
