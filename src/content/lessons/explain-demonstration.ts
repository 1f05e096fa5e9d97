import { formatDefaultNodeName, millis, serverId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { highlightEntry, highlightServers } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { buildDemonstrationScenario } from '../algorithm/demonstrations/demonstrations.ts'
import { HARM_TEXT } from '../algorithm/demonstrations/harms.ts'
import { STORIES } from '../algorithm/demonstrations/stories.ts'
import { SAFETY_PROPERTY_TEXT } from '../narration/safety/safety.ts'
import { BLANK_LESSON, BLANK_STEP, getDemonstrationId, type Lesson, type LessonStep } from './lesson.ts'
import { chooseDefaultPictures } from './scenario-lesson.ts'

/**
 * Builds a bug's demonstration as a lesson: the bug and what to watch, the harm, and the same script with the rule. If
 * the mistake comes some time before the harm, it gets a step of its own.
 */
export function explainDemonstration(bug: Bug): Lesson {
  const { name, label, requirement, about, demonstration, safeSettings } = bug
  const { outcome } = demonstration
  const { plot, ...story } = STORIES[name]
  const harm = HARM_TEXT[plot.kind]
  // Another run, with names of its own, may be on screen.
  const server = formatDefaultNodeName(serverId(plot.by))
  const broken = buildDemonstrationScenario(bug)
  const intact = { ...broken, settings: { ...broken.settings, ...safeSettings } }

  const buildStep = (id: string, scene: Scenario, ms: number, servers: readonly number[]) => ({
    ...BLANK_STEP,
    ...afterEventsAt(millis(ms)),
    id,
    scene,
    ...(bug.rules[0] && { reason: bug.rules[0] }),
    shows: chooseDefaultPictures(scene),
    targets: [
      ...highlightServers(...servers),
      ...(plot.index === undefined || servers.length === 0 ? [] : highlightEntry(plot.index, ...servers)),
    ],
  })

  const bugStep: LessonStep = {
    ...buildStep('bug', broken, plot.from ?? 0, []),
    title: t('The bug: {label}', { label }),
    text:
      story.watch ?? t('This bug breaks the rule “{requirement}”. Watch {server}.', { requirement, server }),
  }
  const mistakeStep: LessonStep | false = plot.at !== undefined && {
    ...buildStep('mistake', broken, plot.at, [plot.by]),
    title: t('{server} makes the mistake', { server }),
    text: story.mistake ?? about,
  }
  const harmStep: LessonStep = {
    ...buildStep('harm', broken, outcome.atMs, plot.servers),
    title: harm.title,
    text: joinSentences(
      story.harm ?? joinSentences(mistakeStep ? '' : about, harm.text ?? ''),
      outcome.kind === 'violation'
        ? t(/* id: demonstratedViolation */ 'This violates {property}.', {
            property: SAFETY_PROPERTY_TEXT[outcome.property].name,
          })
        : '',
    ),
  }
  const ruleStep: LessonStep = {
    ...buildStep('rule', intact, plot.ruleAt ?? outcome.atMs, [...new Set([plot.by, ...plot.servers])]),
    title: story.ruleTitle ?? harm.ruleTitle,
    text: joinSentences(t('This is the same script again.'), story.rule),
  }
  const steps = [bugStep, ...(mistakeStep ? [mistakeStep] : []), harmStep, ruleStep]
  return { ...BLANK_LESSON, id: getDemonstrationId(name), title: label, isDeck: true, steps }
}

/** Returns the demonstration that has a lesson's ID, if there is one. */
export function findDemonstration(id: string): Lesson | undefined {
  const bug = BUGS.find(({ name }) => getDemonstrationId(name) === id)
  return bug && explainDemonstration(bug)
}
