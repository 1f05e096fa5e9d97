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
  /** The front matter. */
  readonly head?: { readonly text: string; readonly fields: FrontMatterFields }
  /** The `#` headings, each with the title that it gives to the steps below it (`section`) and the first one's ID. */
  readonly headings: readonly { readonly section: string; readonly stepId: string; readonly text: string }[]
  /** The pieces that yield no step, such as an `include` of a missing lesson, each with the next step's ID if any. */
  readonly leftovers: readonly { readonly stepId: string | undefined; readonly text: string }[]
  /** The steps by their ID, and the `include` blocks by that of their first step. */
  readonly steps: ReadonlyMap<string, WrittenSteps>
  /** The summary at the end of the lesson, with any `#` headings above it. */
  readonly recap?: string
}

/** The text of one step or one `include` block, and the steps that it was parsed into. */
interface WrittenSteps {
  readonly text: string
  readonly parsedSteps: readonly LessonStep[]
  /** Whether the step states its time in the field `at`. If not, it starts where `previousInScene` ends. */
  readonly hasAtField?: boolean
  readonly previousInScene?: LessonStep | undefined
  /** A `#` heading can be above or below a step's `scenario` block. This lets the formatter keep their order. */
  readonly isDirectlyBelowHeading?: boolean
  readonly scene?: WrittenScene
}

/** The `scenario` blocks before the first step of a scene. */
export interface WrittenScene {
  /** Empty if the lesson's first steps have no block, and so show the default cluster. */
  readonly text: string
  /** The scenario as the blocks describe it, before the parser adds the solutions of the steps' goals. */
  withoutSolutions: Scenario
  /** The earlier scenes that the blocks extend, as in `from: intro`. */
  readonly extendedScenes: readonly WrittenScene[]
}

/** Stands for the original of a lesson that has never been a file. */
export const NO_ORIGINAL: OriginalText = { headings: [], leftovers: [], steps: new Map() }

/** The kind of piece that a `#` heading is, since it groups the steps below it. */
const HEADING_KIND = 'group'

/** A piece of the file, with what it was parsed into. */
interface ParsedPiece extends Piece {
  /** Set if the piece starts with a `##` heading, and so is a step or the recap. */
  readonly content: Section | undefined
  /** The piece's step, or all the steps that an `include` block yields. Empty for any other piece. */
  readonly steps: readonly LessonStep[]
}

/**
 * Records the text of each part of a parsed lesson, so that `formatLesson` can keep the author's formatting and
 * comments in whatever was not edited.
 */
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

const listParsedPieces = ({ lesson, document, stepLines }: ParsedLesson): ParsedPiece[] =>
  document.pieces.map((piece) => ({
    ...piece,
    content: document.sections.find(({ line }) => line === piece.line),
    steps: lesson.steps.filter((_, i) => stepLines[i] === piece.line),
  }))

/** Gives each `#` heading to the step or the recap below it. Trailing headings have neither below them. */
function attachHeadings(pieces: readonly ParsedPiece[]) {
  const headings: OriginalText['headings'][number][] = []
  let recap = ''
  let pending: string[] = []
  for (const { kind, text, content, steps } of pieces) {
    const [step] = steps
    if (kind === HEADING_KIND) pending.push(text)
    else if (content?.id === RECAP_ID) {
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
  { lesson, stepLines }: ParsedLesson,
): OriginalText['leftovers'] {
  const findStepBelow = (line: number) => lesson.steps[stepLines.findIndex((stepLine) => stepLine > line)]
  return pieces
    .filter(({ kind, steps }) => kind === 'include' && steps.length === 0)
    .map(({ line, text }) => ({ stepId: findStepBelow(line)?.id, text }))
}

function readWrittenSteps(pieces: readonly ParsedPiece[]): Map<string, WrittenSteps> {
  const written = new Map<string, WrittenSteps>()
  const scenes = new SceneReader()
  for (const [i, { kind, text, content, steps }] of pieces.entries()) {
    // A `scenario` block's text is a piece of its own, but the parser attaches its YAML fields to the next step.
    if (kind === 'scenario') scenes.addBlockText(text)
    const [step] = steps
    if (step === undefined) continue
    scenes.addBlockFields(content?.scenarios ?? [])
    // Only the file's own steps that show a run belong to its scenes. An `include` block has no `content`.
    if (content === undefined || step.scene === null) written.set(step.id, { text, parsedSteps: steps })
    else
      written.set(step.id, {
        text,
        parsedSteps: steps,
        hasAtField: readMap(content.fields).has('at'),
        isDirectlyBelowHeading: pieces[i - 1]?.kind === HEADING_KIND,
        ...scenes.addStep(step, step.scene),
      })
  }
  return written
}

/**
 * Tracks the current scene while a file is read from top to bottom. `scenario` blocks stay pending until the next step
 * that shows a run, where they start a new scene.
 */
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

  /** Adds a step that shows `scenario`, and returns its scene and the step before it in that scene. */
  addStep(step: LessonStep, scenario: Scenario): Pick<WrittenSteps, 'previousInScene' | 'scene'> {
    if (this.scene === undefined || this.pendingTexts.length > 0) {
      this.scene = this.takePendingScene(scenario)
      this.lastStep = undefined
    }
    const { scene, lastStep: previousInScene } = this
    // Remove the solution to the step's goal. It is part of the scenario, but is written in the step, not the block.
    scene.withoutSolutions = omitSolution(scene.withoutSolutions, step) ?? scene.withoutSolutions
    this.lastStep = step
    return { previousInScene, scene }
  }

  private takePendingScene(scenario: Scenario): WrittenScene {
    const blocks = this.pendingFields.map(readMap)
    const extendedScenes = blocks.flatMap((fields) => this.scenesById.get(fields.get('from')?.value) ?? [])
    const scene = { text: this.pendingTexts.join('\n\n'), withoutSolutions: scenario, extendedScenes }
    for (const fields of blocks) {
      const id = fields.get('id')?.value
      if (id !== undefined) this.scenesById.set(id, scene)
    }
    this.pendingTexts = []
    this.pendingFields = []
    return scene
  }
}

/** Splits front matter or a fenced block into its opening line, its YAML, and the text from its closing line on. */
const DELIMITED_YAML = /^(---\n|```\w+\n)(.*?\n)((?:---|```).*)/s
/** Splits a step into its heading, the block quote with its YAML, and its text. */
const QUOTED_YAML = /^(##[^\n]*\n+)((?:>[^\n]*(?:\n|$))+)(.*)/s
/** Matches the place where a YAML value starts: after the indentation, after `: `, `, ` or `- `, or after a bracket. */
const VALUE_START = '(?<=^[ >]*|[:,-] |[[{])'
/** A double quote opens a string only at the start of a value. Anywhere else, it is an ordinary character. */
const OPENING_QUOTE = `${VALUE_START}"`
const QUOTED_STRING = String.raw`${OPENING_QUOTE}(?:[^"\\]|\\.)*"`
const UNQUOTED_CHARACTER = `(?!${OPENING_QUOTE}).`
/**
 * Captures a YAML line's code and its comment, such as `seed: 3` and `# why` in `seed: 3 # why`. A `#` starts no
 * comment inside quotes, or in the middle of a word such as the message name `S1>S2#4`.
 */
const YAML_COMMENT = new RegExp(`^((?:${QUOTED_STRING}|${UNQUOTED_CHARACTER})*?)(?:^|[ >])(#.*)$`)

/**
 * Copies the comments of a piece's former text into its new text. Each YAML comment belongs to the line that it is
 * beside or above. It is put above that line if the new text still has it, and otherwise at the top of the YAML.
 */
export function carryComments(formerText: string | undefined, newText: string): string {
  if (formerText === undefined) return newText
  // Comments are not carried between a step and an `include` block.
  if (formerText.startsWith('##') !== newText.startsWith('##')) return newText
  const former = splitAtYaml(formerText)
  const { before, yaml, after } = splitAtYaml(newText)
  // HTML comments are carried only below front matter and `scenario` blocks. Below a step or an `include` block, they
  // are speaker notes, which the new text has already.
  const carriesHtmlComments = /^(---|```scenario)/.test(formerText)
  const htmlComments = carriesHtmlComments ? (former.after.match(/^<!--.*?-->/gms) ?? []) : []
  return [before + carryYamlComments(former.yaml, yaml) + after, ...htmlComments].join('\n\n')
}

function carryYamlComments(formerYaml: string, newYaml: string): string {
  const lines = newYaml.split('\n')
  let pendingComments: string[] = []
  // An extra empty line flushes the comments that no code follows. It has no counterpart, so they go to the top.
  for (const formerLine of [...formerYaml.split('\n'), '']) {
    const [, code = formerLine, comment] = YAML_COMMENT.exec(formerLine) ?? []
    if (comment !== undefined) pendingComments.push(comment)
    // A comment on a line of its own belongs to the next line of code.
    const isOnlyCommentOrIndent = formerLine !== '' && trimYamlLine(code) === ''
    if (isOnlyCommentOrIndent) continue
    const sameLineIndex = lines.findIndex((line) => line !== '' && trimYamlLine(line) === trimYamlLine(code))
    const index = sameLineIndex === -1 ? 0 : sameLineIndex
    const indent = /^[ >]*/.exec(lines[index] ?? '')?.[0]
    lines.splice(index, 0, ...pendingComments.map((comment) => indent + comment))
    pendingComments = []
  }
  return lines.join('\n')
}

/** Removes a line's indentation, block quote marker and trailing space. */
const trimYamlLine = (line: string): string => line.replace(/^[ >]+/, '').trimEnd()

/** Splits a piece's text around its YAML. If it has none, the whole text is `before`. */
function splitAtYaml(piece: string): { before: string; yaml: string; after: string } {
  const [, before = piece, yaml = '', after = ''] =
    DELIMITED_YAML.exec(piece) ?? QUOTED_YAML.exec(piece) ?? []
  return { before, yaml, after }
}
