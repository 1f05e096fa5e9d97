// Validates one step (page) of a lesson, by putting it into a scenario and running the scenario validator. That
// validator uses the field names and units of scenario files, so its finding is translated into an error that has the
// names, units and line numbers of the lesson's Markdown.

import { revealInvisibleChars } from '#core/base/visible.ts'
import { t } from '#core/i18n/translate.ts'
import type { ValidationIssue } from '#core/scenario/encoding/codec.ts'
import { countScenarioServers, type Scenario } from '#core/scenario/scenario.ts'
import { MAX_STEP_NOTES_LENGTH, MAX_STEP_TEXT_LENGTH, type ScenarioStep } from '#core/scenario/step.ts'
import { findScenarioIssue } from '#core/scenario/validate.ts'
import { MarkdownError } from './error.ts'
import { DEFAULT_SCENE } from './scene.ts'
import type { Section } from './section.ts'
import { describeIssue, readMap } from './syntax.ts'
import { timeSyntax } from './values.ts'

/** Maps the name of a field in a `ScenarioStep` or its question to its name in Markdown, where the two differ. */
const FIELD_NAMES = new Map([
  ['targets', 'highlight'],
  ['shows', 'focus'],
  ['right', 'answer'],
  ['buttons', 'allow'],
])

/** The fields to suspect when a step's question names a server that does not exist. */
const SERVER_FIELDS = ['answer', 'whatIf', 'solution']

/** How many characters of an invalid text an error quotes. */
const EXCERPT_LENGTH = 30
/** What `revealInvisibleChars` puts in place of an invisible character. */
const REPLACEMENT_CHARACTER = '\ufffd'

/**
 * Checks that a step is valid in the scenario that it shows.
 * @param base That scenario. It is known to be valid, except for any moves added by the solution to the step's goal.
 * @param section Where the step is written.
 * @throws MarkdownError With the line of the field that is wrong, or else of the step's title.
 */
export function checkStep(
  base: Scenario,
  step: ScenarioStep,
  section: Pick<Section, 'line' | 'fields'>,
): void {
  // Only a goal changes the script. Any other step is checked in a blank scenario with as many servers, so that a
  // long script is not validated again for every step.
  const cluster =
    step.question?.kind === 'goal' ? base : { ...DEFAULT_SCENE, servers: countScenarioServers(base) }
  const scene = { ...cluster, steps: [step] }
  const issue = findScenarioIssue(scene)
  if (issue === null) return
  const fields = readMap(section.fields)
  const name = listSuspectFields(scene, step, issue).find((name) => fields.has(name))
  if (name !== undefined) {
    const syntax = name === 'at' || name === 'until' ? timeSyntax : undefined
    throw new MarkdownError(fields.get(name)?.line ?? section.line, describeIssue(issue, { name, syntax }))
  }
  // None of the step's written fields is at fault, so look at the invalid value itself, which is usually a text.
  const value = issue.path.reduce<unknown>((parent, key) => Object(parent)[key], scene)
  const limit = issue.path.includes('notes') ? MAX_STEP_NOTES_LENGTH : MAX_STEP_TEXT_LENGTH
  throw new MarkdownError(
    section.line,
    typeof value === 'string' ? describeInvalidText(value, limit) : describeIssue(issue),
  )
}

/** Lists the Markdown fields that may have caused a validation issue. */
function listSuspectFields(
  scene: Scenario,
  step: ScenarioStep,
  { path }: ValidationIssue,
): readonly string[] {
  if (path[0] === 'script') return ['solution']
  if (path.length > 1) return path.map((part) => FIELD_NAMES.get(`${part}`) ?? `${part}`)
  // A path of only `steps` means that the step names a server that does not exist, but does not say where.
  const isValidWithoutHighlights = findScenarioIssue({ ...scene, steps: [{ ...step, targets: [] }] }) === null
  return isValidWithoutHighlights ? ['highlight'] : SERVER_FIELDS
}

/** Explains why a text was rejected: it is longer than `limit` characters, or else has an invisible character. */
function describeInvalidText(text: string, limit: number): string {
  const revealed = revealInvisibleChars(text.replaceAll('\n', ' '))
  if (text.length > limit)
    return t(
      /* id: stepTextTooLong */ 'The text that starts with “{start}” has {length} characters. Shorten it to {limit}, or split the step.',
      { start: revealed.slice(0, EXCERPT_LENGTH), length: text.length, limit },
    )
  const start = Math.max(0, revealed.indexOf(REPLACEMENT_CHARACTER) - EXCERPT_LENGTH / 2)
  return t(
    /* id: invisibleCharacter */ 'There is an invisible character in “{excerpt}”. Type that part again.',
    {
      excerpt: revealed.slice(start, start + EXCERPT_LENGTH),
    },
  )
}
