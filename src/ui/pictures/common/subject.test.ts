import { expect, test } from 'vitest'
import { highlightServers, type ScenarioStep } from '#core/scenario/step.ts'
import { getOutcomeSubject, getStepSubject } from './subject.ts'

const EVIDENCE = [{ kind: 'vote-refused-for-log', server: null }] as const
const stepWith = (question: object | null) => ({
  targets: highlightServers(1),
  question: question as ScenarioStep['question'],
})

test('a step is exclusively about what it highlights, if anything', () => {
  expect(getStepSubject(stepWith(null), EVIDENCE)).toMatchObject({
    servers: [1],
    evidence: EVIDENCE,
    isChosenByLesson: true,
  })
  expect(getStepSubject({ targets: [], question: null }).isChosenByLesson).toBe(false)
})

test('a prediction hides earlier decisions, and its answer shows the one asked about', () => {
  const step = stepWith({ kind: 'decide', server: 2, sender: 3 })
  expect(getStepSubject(step, EVIDENCE)).toMatchObject({ servers: [], evidence: [] })
  expect(getOutcomeSubject(step)).toMatchObject({ servers: [2], exchange: { server: 2, sender: 3 } })
})

test('an impossible goal ends on the servers in its reply, and on their refusals', () => {
  const subject = getOutcomeSubject(stepWith({ kind: 'goal', reply: 'S2 refuses S3.', isImpossible: true }))
  expect(subject).toMatchObject({ servers: [2, 3], showsGoalOutcome: true, isChosenByLesson: true })
  expect(subject?.evidence).toContainEqual(EVIDENCE[0])
})
