// The `include` block, which takes steps from a built-in lesson or scenario by reference. See docs/lessons.md.

import { t } from '#core/i18n/translate.ts'
import { MAX_STEP_NOTES_LENGTH } from '#core/scenario/step.ts'
import { includeSteps, moveToSection } from '../include.ts'
import type { BuiltInId, Lesson, LessonStep } from '../lesson.ts'
import { formatNotes, type IncludeBlock } from './document.ts'
import { MarkdownError } from './error.ts'
import { listSyntax, objectSyntax, textSyntax } from './syntax.ts'
import { formatYamlFields } from './yaml.ts'

/** Returns the built-in lesson or scenario with an ID, if there is one. */
export type FindIncludable = (id: BuiltInId) => Lesson | undefined

interface IncludeFields {
  readonly lesson?: string
  readonly scenario?: string
  /** The ID of any step in a section, which stands for all of that section. Titles differ between languages. */
  readonly sectionOf?: string
  readonly steps?: readonly string[]
}

const includeSyntax = objectSyntax<IncludeFields>({
  lesson: textSyntax,
  scenario: textSyntax,
  sectionOf: textSyntax,
  steps: listSyntax(textSyntax),
})

/**
 * Reads an `include` block. A lesson must still open after an update has removed something that it includes, so that
 * is not an error.
 * @returns The steps, and the addresses of those that do not exist, such as `two-leaders/split`.
 * @throws MarkdownError If the block is malformed.
 */
export function readInclude(
  { line, fields, group, notes }: IncludeBlock,
  find: FindIncludable,
): { steps: LessonStep[]; missing: string[] } {
  const { lesson, scenario, sectionOf, steps: ids } = includeSyntax.read(fields)
  const id = lesson ?? scenario
  if (id === undefined) throw new MarkdownError(line, t('The field “{name}” is missing.', { name: 'lesson' }))
  const kind = lesson === undefined ? 'scenario' : 'lesson'
  const source = find({ kind, id })
  if (source === undefined) return { steps: [], missing: [id] }
  const all = includeSteps(source, kind)
  const indexOf = (stepId: string) => source.steps.findIndex((step) => step.id === stepId)
  const section = sectionOf === undefined ? undefined : (source.steps[indexOf(sectionOf)]?.section ?? null)
  const chosen =
    ids?.flatMap((stepId) => all[indexOf(stepId)] ?? []) ??
    all.filter((_, i) => section === undefined || source.steps[i]?.section === section)
  return {
    steps: chosen
      .map((step) => moveToSection(step, group))
      .map((step, i) =>
        i === 0 && notes !== null ? { ...step, notes: notes.slice(0, MAX_STEP_NOTES_LENGTH) } : step,
      ),
    missing: [ids ?? sectionOf ?? []]
      .flat()
      .flatMap((stepId) => (indexOf(stepId) === -1 ? `${id}/${stepId}` : [])),
  }
}

/** Whether an included step has other speaker notes than its original. Only the first step of a block can. */
export const hasOwnNotes = ({ notes, origin }: LessonStep): boolean => notes !== origin?.step.notes

/** Formats steps from one origin as an `include` block. It names each, so that no update adds steps to the lesson. */
export function formatInclude(steps: readonly LessonStep[]): string {
  const [first] = steps
  if (first?.origin === undefined) return ''
  const { kind, id } = first.origin
  const fields = includeSyntax.write({
    [kind]: id,
    steps: steps.flatMap(({ origin }) => origin?.step.id ?? []),
  })
  const block = ['```include', ...formatYamlFields(fields), '```'].join('\n')
  return hasOwnNotes(first) ? `${block}\n\n${formatNotes(first.notes)}` : block
}
