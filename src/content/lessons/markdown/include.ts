// Reads and writes the `include` block, with which a lesson takes steps from a built-in lesson or scenario by
// reference. The block names the source and picks steps from it. Any further fields are overrides, which change the
// first of those steps. See docs/lessons.md. For example:
//
//     lesson: raft-in-ten-minutes
//     steps: [store, crash]
//     title: My title for the first of them

import { t } from '#core/i18n/translate.ts'
import { MAX_STEP_NOTES_LENGTH, pickScenarioStep } from '#core/scenario/step.ts'
import { REASON_IDS } from '../../reasons/reason-ids.ts'
import { includeSteps, moveToSection } from '../include.ts'
import { type BuiltInId, FULL_LECTURE, type Lesson, type LessonStep, OMITTABLE_DETAILS } from '../lesson.ts'
import { applyOverrides, findOverrides, type OptionOverrides, type StepOverrides } from '../overrides.ts'
import { checkStep } from './check-step.ts'
import { formatNotes, type IncludeBlock } from './document.ts'
import { MarkdownError } from './error.ts'
import { DEFAULT_SCENE } from './scene.ts'
import {
  choiceSyntax,
  integerSyntax,
  listSyntax,
  mapSyntax,
  objectSyntax,
  rejectValue,
  type Syntax,
  textSyntax,
} from './syntax.ts'
import { focusSyntax, highlightSyntax } from './targets.ts'
import { formatYamlFields } from './yaml.ts'

/** Returns the built-in lesson or scenario with an ID, if there is one. */
export type FindIncludable = (id: BuiltInId) => Lesson | undefined

interface IncludeFields extends StepOverrides {
  readonly lesson?: string
  readonly scenario?: string
  /** The ID of a step whose whole section is included. Sections are named this way because titles are translated. */
  readonly sectionOf?: string
  readonly steps?: readonly string[]
}

/** The valid value that an error about `focus` suggests. */
const FOCUS_EXAMPLE = '[logs]'

/** The `focus` field, which lists the pictures to show. An included step keeps its run, so `text` is rejected. */
const includedFocusSyntax: Syntax<LessonStep['shows']> = {
  read(node) {
    const focus = focusSyntax.read(node)
    return focus === 'text' ? rejectValue(node, FOCUS_EXAMPLE) : focus
  },
  write: focusSyntax.write,
}

const includeSyntax = objectSyntax<IncludeFields>({
  lesson: textSyntax,
  scenario: textSyntax,
  sectionOf: textSyntax,
  steps: listSyntax(textSyntax),
  title: textSyntax,
  text: textSyntax,
  question: textSyntax,
  reply: textSyntax,
  options: mapSyntax(integerSyntax, objectSyntax<OptionOverrides>({ text: textSyntax, reply: textSyntax })),
  focus: includedFocusSyntax,
  highlight: highlightSyntax,
  omit: listSyntax(choiceSyntax(OMITTABLE_DETAILS)),
  reason: choiceSyntax(REASON_IDS),
})

/**
 * Reads an `include` block. A new version of the app may have removed a built-in step or lesson that the block names.
 * That is not an error, because the user's lesson must still open.
 * @returns The steps, and the addresses of those that do not exist, such as `two-leaders/split`.
 * @throws MarkdownError If the block is malformed.
 */
export function readInclude(
  block: IncludeBlock,
  find: FindIncludable,
): { steps: LessonStep[]; missing: string[] } {
  // The overrides are all the fields that neither name the source nor pick steps from it.
  const {
    lesson: _,
    scenario: __,
    sectionOf,
    steps: stepIds,
    ...overrides
  } = includeSyntax.read(block.fields)
  const { kind, id } = readIncludeSource(block)
  const source = find({ kind, id })
  if (source === undefined) return { steps: [], missing: [id] }

  // The built-in lectures (`isDeck`) share steps. A step that has been dropped from one may still be in the full one.
  const fallbackSteps = source.isDeck ? (find(FULL_LECTURE)?.steps ?? []) : []
  const originals = [...source.steps, ...fallbackSteps]
  // An included step gets a new ID and section, but the block refers to the original ones, so keep both.
  const candidates = includeSteps({ ...source, steps: originals }, kind).map((included, i) => ({
    included,
    original: originals[i],
  }))
  const sourceCandidates = candidates.slice(0, source.steps.length)
  const findCandidate = (stepId: string) => candidates.find(({ original }) => original?.id === stepId)
  const exists = (stepId: string) => findCandidate(stepId) !== undefined

  function chooseSteps(): LessonStep[] {
    if (stepIds !== undefined) return stepIds.flatMap((stepId) => findCandidate(stepId)?.included ?? [])
    if (sectionOf === undefined) return sourceCandidates.map(({ included }) => included)
    const section = findCandidate(sectionOf)?.original?.section
    return sourceCandidates
      .filter(({ original }) => original?.section === section)
      .map(({ included }) => included)
  }

  // The overrides are meant for the first step. If an update has removed that step, they must not pass to the next.
  const hasFirstStep = stepIds === undefined || exists(stepIds[0] ?? '')
  const namedStepIds = stepIds ?? (sectionOf === undefined ? [] : [sectionOf])
  return {
    steps: chooseSteps()
      .map((step) => moveToSection(step, block.group))
      .map((step, i) => (i === 0 && hasFirstStep ? applyEdits(step, overrides, block) : step)),
    missing: namedStepIds.filter((stepId) => !exists(stepId)).map((stepId) => `${id}/${stepId}`),
  }
}

/**
 * Returns the lesson or scenario that an `include` block names.
 * @throws MarkdownError If the block is malformed.
 */
export function readIncludeSource({ line, fields }: IncludeBlock): BuiltInId {
  const { lesson, scenario } = includeSyntax.read(fields)
  if (lesson !== undefined) return { kind: 'lesson', id: lesson }
  if (scenario !== undefined) return { kind: 'scenario', id: scenario }
  throw new MarkdownError(line, t('The field “{name}” is missing.', { name: 'lesson' }))
}

/**
 * Applies a block's overrides and speaker notes to a step.
 * @throws MarkdownError If the step is not valid with the overrides.
 */
function applyEdits(step: LessonStep, overrides: StepOverrides, block: IncludeBlock): LessonStep {
  const edited = applyOverrides(
    { ...step, notes: block.notes?.slice(0, MAX_STEP_NOTES_LENGTH) ?? step.notes },
    overrides,
  )
  if (Object.keys(overrides).length > 0)
    checkStep(step.scene ?? DEFAULT_SCENE, pickScenarioStep(edited), block)
  return edited
}

const hasOwnNotes = ({ notes, origin }: LessonStep): boolean => notes !== origin?.step.notes

/** Whether an included step differs from its original. Only the first step of a block can. */
export const isEdited = (step: LessonStep): boolean =>
  hasOwnNotes(step) || Object.keys(findOverrides(step)).length > 0

/**
 * Formats steps from one built-in lesson or scenario as an `include` block. The block lists every step by ID, so that
 * steps which an update adds to the original do not appear in this lesson.
 */
export function formatInclude(steps: readonly LessonStep[]): string {
  const [first] = steps
  if (first?.origin === undefined) return ''
  const { kind, id } = first.origin
  const fields = includeSyntax.write({
    [kind]: id,
    steps: steps.flatMap(({ origin }) => origin?.step.id ?? []),
    ...findOverrides(first),
  })
  const block = ['```include', ...formatYamlFields(fields), '```'].join('\n')
  return hasOwnNotes(first) ? `${block}\n\n${formatNotes(first.notes)}` : block
}
