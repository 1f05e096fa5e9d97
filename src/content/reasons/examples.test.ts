import { describe, expect, test } from 'vitest'
import type { RuleId } from '#core/raft/model/rules.ts'
import { affectsRule, BUGS } from '#core/scenario/bugs/catalog.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { COURSE_LESSONS } from '../lessons/course/course.ts'
import type { LessonStep } from '../lessons/lesson.ts'
import { EXAMPLES, type Examples } from './examples.ts'
import type { ReasonId } from './reason-ids.ts'
import { isRuleId } from './reasons.ts'

/** The rule that a reason argues from, where its bug breaks that one. */
const UNDERLYING_RULES: Partial<Record<ReasonId, RuleId>> = {
  'requestVote.grant': 'requestVote.votedFor',
  noMajority: 'leader.commit',
  twoLeaders: 'appendEntries.term',
  minorityWrite: 'leader.commit',
  longerLog: 'requestVote.upToDate',
  laterTerm: 'requestVote.upToDate',
  stepDown: 'server.higherTerm',
  strayEntries: 'appendEntries.truncate',
  reply: 'leader.append',
  read: 'read.confirm',
  slowDisk: 'server.persist',
  lostDisk: 'server.restart',
}

/** What a step says about a reason that it neither names, marks nor shows taking effect. */
const QUOTES: Partial<Record<ReasonId, string>> = {
  'read.followerAnswer': 'applies its log up to that index',

  noMajority: 'Without a quorum, the cluster waits',
  twoLeaders: 'Two leaders have different terms',
  minorityWrite: 'The old leader cannot commit a new write',
  removedServer: 'does not know that it was removed',
  timing: 'broadcast time ≪ election timeout',
  request: 'The leader appends the command to its own log',
  crash: 'may also crash at any moment',
  pause: 'A long pause',
  partition: 'Nothing tells a leader that it is cut off',
  healing: 'The network has healed',
  clock: 'cannot trust each other’s clocks',
}

const ROWS = Object.entries(EXAMPLES) as [ReasonId, Examples][]

/** Lists the rules that take effect on the way to a step, or in the decision that it asks for. */
function listRulesInEffect(step: LessonStep, previous: LessonStep | undefined): RuleId[] {
  const rules: RuleId[] = []
  const world = new World(step.scene ?? expect.unreachable())
  if (previous?.scene === step.scene) advanceWorldTo(world, previous.at, previous.skip ?? undefined)
  world.observer = { input: () => ({ report: (rule, tookEffect) => tookEffect && rules.push(rule) }) }
  const { at, skip } = step.question?.kind === 'decide' ? step.question.until : step
  advanceWorldTo(world, at, skip ?? undefined)
  return rules
}

test.for(ROWS.filter(([, { bug }]) => bug))(
  'the bug for %s breaks its rule, and does harm',
  ([id, examples]) => {
    const bug = BUGS.find(({ name }) => name === examples.bug) ?? expect.unreachable()
    const rule = UNDERLYING_RULES[id] ?? id
    expect(isRuleId(rule) && affectsRule(bug, rule)).toBe(true)
    expect(bug.harm).not.toBe('none')
  },
)

/** A lesson may open this many steps before the one that is about the reason. */
const MAX_LEAD_UP = 4

/** The questions in the middle of a lesson that need no earlier step, because their own text sets up the situation. */
const SELF_CONTAINED_QUESTIONS = [
  'completing-a-change/grow',
  'completing-a-change/rivals',
  'failure-model/byzantine',
  'install-snapshot/prefix',
  'install-snapshot/turn-back-time',
  'is-my-request-lost/redirect',
  'two-ask-at-once/split-the-vote',
  'what-must-be-on-disk/forget-log',
  'what-must-be-on-disk/when-to-save',
  'who-decides-who-leads/asked-again',
]

function findOpening(id: ReasonId) {
  const [lessonId, stepId] = EXAMPLES[id]?.lesson ?? []
  const { steps } = COURSE_LESSONS.find(({ id }) => id === lessonId) ?? expect.unreachable('no such lesson')
  const index = steps.findIndex(({ id }) => id === stepId)
  const step = steps[index] ?? expect.unreachable('no such step')
  return { steps, index, step, address: `${lessonId}/${stepId}` }
}

function isAbout(id: ReasonId, step: LessonStep, previous: LessonStep | undefined): boolean {
  const quote = QUOTES[id]
  return quote === undefined
    ? [step.reason, ...step.rules, ...listRulesInEffect(step, previous)].includes(id)
    : JSON.stringify([step.title, step.text, step.question]).replaceAll('**', '').includes(quote)
}

describe.for(ROWS.flatMap(([id, { lesson }]) => (lesson ? id : [])))('the lesson for %s', (id) => {
  test('opens at a step about it, or shortly before', () => {
    const { steps, index } = findOpening(id)
    const opening = steps.slice(index, index + MAX_LEAD_UP + 1)
    expect(opening.some((step, i) => isAbout(id, step, steps[index + i - 1]))).toBe(true)
  })

  test('does not open on a question that depends on earlier steps', () => {
    const { index, step, address } = findOpening(id)
    if (index > 0 && step.question !== null) expect(SELF_CONTAINED_QUESTIONS).toContain(address)
  })
})

test.for(['appendEntries.truncate', 'leader.backUp'] as const)(
  'the lesson for %s opens on logs that conflict',
  (id) => {
    const { scene, at, skip } = findOpening(id).step
    const world = new World(scene ?? expect.unreachable())
    advanceWorldTo(world, at, skip ?? undefined)
    const logs = world.hosts.map(({ server: { log } }) =>
      log.buffer.slice(0, log.length).map(({ term }) => term),
    )
    const conflict = (a: number[], b: number[]) => a.some((term, i) => term !== (b[i] ?? term))
    expect(logs.some((a) => logs.some((b) => conflict(a, b)))).toBe(true)
  },
)
