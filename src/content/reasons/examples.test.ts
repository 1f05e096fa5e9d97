import { expect, test } from 'vitest'
import type { RuleId } from '#core/raft/model/rules.ts'
import { affectsRule, BUGS } from '#core/scenario/bugs/catalog.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { COURSE_LESSONS } from '../lessons/course/course.ts'
import type { LessonStep } from '../lessons/lesson.ts'
import { EXAMPLES, type Examples } from './examples.ts'
import { isRuleId, type ReasonId } from './reasons.ts'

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

/** What a step says about a situation, or about a rule that it neither marks nor shows taking effect. */
const QUOTES: Partial<Record<ReasonId, string>> = {
  'appendEntries.term': 'rejects a request from a term older than its own',
  'appendEntries.prevLog': 'only if it has an entry at prevLogIndex',
  'appendEntries.append': 'Storing an entry is not the same as applying it',
  'requestVote.upToDate': 'so it compares logs',
  'server.restart': 'survive a crash',
  'candidate.majority': 'Suppose that two votes win an election',
  'candidate.yield': 'A candidate follows the leader of its own term',
  'preVote.leaderContact': 'if it has recently heard from a leader',
  'checkQuorum.stepDown': 'steps down if it has not heard from a majority',
  'read.askLeader': 'gets the commit index from the leader',
  'read.followerAnswer': 'applies its log up to that index',
  'membership.oneChange': 'only once the previous change is committed',
  'membership.overlap': 'need not overlap',
  'membership.force': 'force a new configuration',

  replication: 'Every server runs the same commands',
  noLeader: 'nobody has noticed',
  noMajority: 'Without a quorum, the cluster waits',
  absentMinority: 'Five servers tolerate two crashes',
  twoLeaders: 'Two leaders have different terms',
  stepDown: 'A higher term makes a leader step down',
  replay: 'Everything else can be rebuilt',
  splitVote: 'Random timeouts',
  minorityWrite: 'once a majority of the servers store it',
  futileCampaign: 'term keeps rising',
  longerLog: 'the longer one contains the shorter',
  laterTerm: 'Compare last terms first',
  strayEntries: 'Extra entries stay until something conflicts',
  unknownCommit: 'committed without anyone knowing',
  membership: 'whose votes count',
  removedServer: 'may not know that it was removed',
  timing: 'broadcast time ≪ election timeout',
  partialConnectivity: 'gets no heartbeats and starts an election',
  request: 'Only the leader may decide the order',
  reply: 'replies to the client only once',
  read: 'Reads that skip the log can be stale',
  noReply: 'The client hears nothing',
  lostWrite: 'Only committed writes are promised',
  duplicate: 'in the log twice',
  crash: 'may also crash at any moment',
  pause: 'A long pause',
  partition: 'Nothing tells a leader that it is cut off',
  healing: 'Heal the network',
  unreliableMessages: 'lose, delay, duplicate or reorder',
  slowDisk: 'Writing to disk takes time',
  lostDisk: 'has lost its disk',
  clock: 'cannot trust each other’s clocks',
  edit: 'does not tolerate lies',
  contradiction: 'Safety holds only within the model',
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

test.for(ROWS.filter(([, { lesson }]) => lesson))(
  'the step for %s exists, and is about it',
  ([id, examples]) => {
    const [lessonId, stepId] = examples.lesson ?? []
    const { steps } = COURSE_LESSONS.find(({ id }) => id === lessonId) ?? expect.unreachable('no such lesson')
    const index = steps.findIndex(({ id }) => id === stepId)
    const step = steps[index] ?? expect.unreachable('no such step')
    const quote = QUOTES[id]
    if (quote === undefined)
      expect([...step.rules, ...listRulesInEffect(step, steps[index - 1])]).toContain(id)
    else expect(JSON.stringify([step.title, step.text, step.question]).replaceAll('**', '')).toContain(quote)
  },
)
