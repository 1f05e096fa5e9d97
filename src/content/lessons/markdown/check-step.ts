// Validates one step of a lesson, by putting it into a scenario and running the scenario validator. That validator uses
// the field names and units of scenario files, so its finding is translated into an error that has the names, units and
// line numbers of the lesson's Markdown.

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
 * @param scenario That scenario, which was valid before the step was read.
 * @param section Where the step is written.
 * @throws MarkdownError With the line of the field that is wrong, or else of the step's title.
 */
export function checkStep(
  scenario: Scenario,
  step: ScenarioStep,
  section: Pick<Section, 'line' | 'fields'>,
): void {
  // A goal adds its solution to the scenario's script. Any other step leaves the script alone, so it is checked in a
  // blank scenario, which is faster to validate.
  const hasGoal = step.question?.kind === 'goal'
  const context = hasGoal ? scenario : { ...DEFAULT_SCENE, servers: countScenarioServers(scenario) }
  const scenarioWithStep = { ...context, steps: [step] }
  const issue = findScenarioIssue(scenarioWithStep)
  if (issue === null) return
  const fields = readMap(section.fields)
  const name = listSuspectFields(scenarioWithStep, step, issue).find((name) => fields.has(name))
  if (name !== undefined) {
    // The validator gives the limits of a time in µs. `timeSyntax` writes them as an author would, such as `100 ms`.
    const isTimeField = name === 'at' || name === 'until'
    const syntax = isTimeField ? timeSyntax : undefined
    throw new MarkdownError(fields.get(name)?.line ?? section.line, describeIssue(issue, { name, syntax }))
  }
  // None of the step's written fields is at fault, so look at the invalid value itself, which is usually a text.
  const value = getValueAtPath(scenarioWithStep, issue.path)
  const limit = issue.path.includes('notes') ? MAX_STEP_NOTES_LENGTH : MAX_STEP_TEXT_LENGTH
  throw new MarkdownError(
    section.line,
    typeof value === 'string' ? describeInvalidText(value, limit) : describeIssue(issue),
  )
}

/** Follows a path such as `['steps', 0, 'text']` from `root`. Returns `undefined` if there is no such value. */
const getValueAtPath = (root: unknown, path: ValidationIssue['path']): unknown =>
  path.reduce<unknown>((parent, key) => Object(parent)[key], root)

/** Lists the Markdown fields that may have caused a validation issue. */
function listSuspectFields(
  scenario: Scenario,
  step: ScenarioStep,
  { path }: ValidationIssue,
): readonly string[] {
  if (path[0] === 'script') return ['solution']
  const pointsIntoStep = path.length > 1
  if (pointsIntoStep) return path.map((part) => FIELD_NAMES.get(`${part}`) ?? `${part}`)
  // If a step names a server that does not exist, the validator reports just the path `['steps']`. To find the field,
  // validate again without the highlights.
  const isValidWithoutHighlights =
    findScenarioIssue({ ...scenario, steps: [{ ...step, targets: [] }] }) === null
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
