// A lesson is validated as a scenario, whose fields have other names and units. This file says what is wrong with a
// step in the words of the lesson's file.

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

/** The fields that are written under another name than a `ScenarioStep` has for them. */
const FIELD_NAMES = new Map([
  ['targets', 'highlight'],
  ['shows', 'focus'],
  ['right', 'answer'],
  ['buttons', 'allow'],
])

/** The fields of questions whose servers must exist. */
const SERVER_FIELDS = ['answer', 'whatIf', 'solution']

const EXCERPT_LENGTH = 30

/**
 * Checks a step against its scene, which was valid before the step's solution was added to it.
 * @param section Where the step is written.
 * @throws MarkdownError With the line of the field that is wrong, or else of the step's title.
 */
export function checkStep(
  base: Scenario,
  step: ScenarioStep,
  section: Pick<Section, 'line' | 'fields'>,
): void {
  // Without a solution, only the number of servers matters, and a long script need not be checked at every step.
  const cluster =
    step.question?.kind === 'goal' ? base : { ...DEFAULT_SCENE, servers: countScenarioServers(base) }
  const scene = { ...cluster, steps: [step] }
  const issue = findScenarioIssue(scene)
  if (issue === null) return
  const fields = readMap(section.fields)
  const name = listSuspectFields(scene, step, issue).find((name) => fields.has(name))
  const syntax = name === 'at' || name === 'until' ? timeSyntax : undefined
  if (name !== undefined)
    throw new MarkdownError(fields.get(name)?.line ?? section.line, describeIssue(issue, { name, syntax }))
  const value = issue.path.reduce<unknown>((parent, key) => Object(parent)[key], scene)
  const limit = issue.path.includes('notes') ? MAX_STEP_NOTES_LENGTH : MAX_STEP_TEXT_LENGTH
  throw new MarkdownError(
    section.line,
    typeof value === 'string' ? describeInvalidText(value, limit) : describeIssue(issue),
  )
}

function listSuspectFields(
  scene: Scenario,
  step: ScenarioStep,
  { path }: ValidationIssue,
): readonly string[] {
  if (path[0] === 'script') return ['solution']
  if (path.length > 1) return path.map((part) => FIELD_NAMES.get(`${part}`) ?? `${part}`)
  return findScenarioIssue({ ...scene, steps: [{ ...step, targets: [] }] }) === null
    ? ['highlight']
    : SERVER_FIELDS
}

function describeInvalidText(text: string, limit: number): string {
  const revealed = revealInvisibleChars(text.replaceAll('\n', ' '))
  if (text.length > limit)
    return t(
      /* id: stepTextTooLong */ 'The text that starts with “{start}” has {length} characters. Shorten it to {limit}, or split the step.',
      { start: revealed.slice(0, EXCERPT_LENGTH), length: text.length, limit },
    )
  const start = Math.max(0, revealed.indexOf('\ufffd') - EXCERPT_LENGTH / 2)
  return t(
    /* id: invisibleCharacter */ 'There is an invisible character in “{excerpt}”. Type that part again.',
    {
      excerpt: revealed.slice(start, start + EXCERPT_LENGTH),
    },
  )
}
