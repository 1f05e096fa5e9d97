import { describe, expect, test } from 'vitest'
import { COURSE_LESSONS } from '../lessons/course/course.ts'
import { RAFT_FAQ } from '../lessons/faq.ts'
import { importInChinese } from '../locales/testing/chinese.ts'
import { messages } from '../locales/zh-CN.po'
import type { Excerpt } from './excerpt.ts'
import { addSearchLanguage, searchCourse, searchScenarioLibrary } from './search.ts'
import { findStepsThatTeachTerms } from './term-steps.ts'
import FORUM_QUESTIONS from './testing/forum-questions.jsonl?raw'
import UNRELATED_QUERIES from './testing/unrelated-queries.jsonl?raw'

const chinese = await importInChinese(async () => ({
  ...(await import('../lessons/faq.ts')),
  ...(await import('../lessons/course/course.ts')),
  ...(await import('./search.ts')),
}))

const findLessons = (query: string) => searchCourse(query).map(({ lesson }) => lesson.id)

test.for([
  ['quorum', 'more-than-half-down'],
  ['split brain', 'two-leaders'],
  ['Split-Brain', 'two-leaders'],
  ['what is a netsplit?', 'two-leaders'],
  ['section 5.4.2', 'is-a-majority-enough'],
  ['joint consensus', 'completing-a-change'],
  ['what happens when the leader dies?', 'whose-log-is-right'],
  ['§5.2', 'who-decides-who-leads'],
  ['section 6', 'not-all-at-once'],
  ['fig. 8', 'is-a-majority-enough'],
  ['Figure 13', 'install-snapshot'],
  ['snapsh', 'log-too-long'],
  ['snapshott', 'log-too-long'],
  ['cloudflare', 'partial-connectivity'],
  ['Paxos', 'replicated-state-machine'],
  ['Raft vs Paxos', 'replicated-state-machine'],
  ['difference between Raft and Paxos', 'replicated-state-machine'],
  ['Figure 9', 'leader-completeness'],
  ['5.4.3', 'leader-completeness'],
  ['safety proof', 'leader-completeness'],
  ['votedFor', 'what-must-be-on-disk'],
  ['learner', 'new-empty-server'],
  ['ReadIndex', 'may-the-leader-answer-alone'],
  ['dirty read', 'may-the-leader-answer-alone'],
  ['Byzantine', 'failure-model'],
  ['log matching', 'could-these-logs-occur'],
  ['randomized timeout', 'two-ask-at-once'],
  ['idempotence', 'carried-out-twice'],
  ['broadcastTime', 'timeout-too-short'],
  ['6.824 lab: when is votedFor reset', 'two-ask-at-once'],
  ['whats the point of term numbers', 'who-decides-who-leads'],
  ['definition of committed', 'when-is-a-command-safe'],
  ['wrote a value then read the old one', 'stale-follower-read'],
  ['fsync before or after replying', 'writes-lost-without-fsync'],
  ['rollback', 'whose-log-is-right'],
  ['even number', 'more-than-half-down'],
] as const)('"%s" finds the lesson %s', ([query, lesson]) => expect(findLessons(query)).toContain(lesson))

test.for([
  ['leadership transfer', 'maintenance-transfer'],
  ['TimeoutNow', 'maintenance-transfer'],
  ['pipelining', 'pipeline-open'],
] as const)('"%s" finds the library scenario %s', ([query, scenario]) =>
  expect(searchScenarioLibrary(query).map(({ entry }) => entry.id)).toContain(scenario),
)

test.for([
  ['nextIndex', 'append-entries', 'next-and-match'],
  ['Figure 8', 'is-a-majority-enough', 'stage-a'],
] as const)('the first result for "%s" is %s, at the step %s', ([query, lesson, step]) => {
  const found = searchCourse(query)[0] ?? expect.fail()
  expect(found.lesson.id).toBe(lesson)
  expect(found.lesson.steps[(found.step ?? 0) - 1]?.id).toBe(step)
})

test.for([
  ['can there be two leaders at once', 'two-terms'],
  ['what gets saved to disk', 'crash'],
  ['how does a follower catch up', 'back-up'],
  ['what is a term', 'terms'],
  ['what is raft', 'store'],
  ['Figure 6', 'figure-6'],
  ['conflictIndex', 'back-up'],
  ['XTerm', 'back-up'],
  ['kicked out node keeps triggering elections', 'disruption'],
  ['rf.match_index', 'next-and-match'],
  ['when is votedFor reset', 'candidate-yields'],
  ['when is the election timer reset', 'when-to-reset'],
  ['entry is on 3 out of 5 nodes but not committed', 'own-term'],
  ['why does raft need a leader', 'order'],
  ['can followers refuse a command', 'consistency-check'],
  ['what is conflictTerm for', 'back-up'],
] as const)('"%s" leads first to the step %s', ([query, stepId]) => {
  const { lesson, step } = searchCourse(query)[0] ?? expect.fail()
  expect(lesson.steps[(step ?? 0) - 1]?.id).toBe(stepId)
})

test.for([
  ['log repair', 'whose-log-is-right', searchCourse],
  ['repairing logs', 'whose-log-is-right', searchCourse],
  ['Elections', 'who-decides-who-leads', searchCourse],
  ['日志修复', 'whose-log-is-right', chinese.searchCourse],
] as const)('"%s" leads first to the start of %s', ([query, id, search]) =>
  expect(search(query)[0]).toMatchObject({ lesson: { id }, step: null }),
)

test('an unfinished last word is ignored if it would find nothing', () => {
  expect(findLessons('heartbeat ra')).toEqual(findLessons('heartbeat'))
})

test('only the start of a pasted text is searched', () => {
  expect(findLessons(`${'marmalade '.repeat(40)} joint consensus`)).toEqual([])
})

test('a lesson that mentions a subject in passing does not hide the scenarios about it', () => {
  expect(findLessons('batching')).not.toEqual([])
  expect(searchScenarioLibrary('batching')[0]?.entry.chapter).toBe('Performance')
})

test('a figure is found by its whole number only', () => {
  expect(findLessons('Figure 2').length).toBeGreaterThan(0)
  for (const { lesson } of searchCourse('Figure 2')) expect(JSON.stringify(lesson)).toMatch(/Figure 2\b/)
  expect(findLessons('Figure 99')).toEqual([])
})

test('the name of a variable or an RPC leads first to the step that teaches it', { tags: 'slow' }, () => {
  const steps = [...findStepsThatTeachTerms(COURSE_LESSONS)].filter(([{ word }]) => /[a-z][A-Z]/.test(word))
  expect(steps.length).toBeGreaterThan(15)
  for (const [{ word }, { id, step }] of steps)
    expect(searchCourse(word)[0], word).toMatchObject({ lesson: { id }, step })
})

const formatMarks = (parts: Excerpt = []) =>
  parts.map(({ text, isMarked }) => (isMarked ? `[${text}]` : text)).join('')

test('an excerpt is the sentence that matches best, with the words and their synonyms marked', {
  tags: 'slow',
}, () => {
  expect(formatMarks(searchCourse('what gets saved to disk')[0]?.excerpt)).toMatch(
    /^A server keeps its .*\[stable storage\], such as a \[disk\]: .* log\.$/,
  )
  expect(formatMarks(chinese.searchCourse('图 6')[0]?.excerpt)).toContain('[图 6]')
})

describe.for([
  ['en', searchCourse],
  ['zh-CN', chinese.searchCourse],
] as const)('in the language %s', ([language, search]) => {
  const readQueries = (file: string): { question: string; lessons: string[] }[] =>
    file
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .filter((query) => query.language === language)

  test('a question finds the same steps in either interface', { tags: 'slow' }, () => {
    addSearchLanguage({ locale: 'zh-CN', messages })
    const faq = language === 'en' ? RAFT_FAQ : chinese.RAFT_FAQ
    const listSteps = (results: ReturnType<typeof search>) =>
      results.slice(0, 1).map(({ lesson, step }) => `${lesson.id}/${step}`)
    const questions = readQueries(FORUM_QUESTIONS).map(({ question }) => question)
    const queries = ['任期', '图 8', ...questions, ...faq.slice(0, 50).map(({ text }) => text)]
    const different = queries.filter(
      (query) => `${listSteps(searchCourse(query))}` !== `${listSteps(chinese.searchCourse(query))}`,
    )
    // A Chinese page has the settings' names only in Chinese, which can tip a near tie for an English query.
    expect(different.length, different.join('\n')).toBeLessThanOrEqual(language === 'en' ? 3 : 0)
    expect(COURSE_LESSONS.map(({ title }) => title)).toContain(searchCourse('任期')[0]?.lesson.title)
  })

  test('every topic leads to the start of its own lesson', { tags: 'slow' }, () => {
    for (const { id, topics = [] } of language === 'en' ? COURSE_LESSONS : chinese.COURSE_LESSONS)
      for (const topic of topics) {
        const [first] = search(topic)
        expect.soft([first?.lesson.id, first?.step], topic).toEqual([id, null])
      }
  })

  test('85% of the questions from forums have a right lesson among the first three', { tags: 'slow' }, () => {
    const questions = readQueries(FORUM_QUESTIONS)
    const missed = questions.filter(
      ({ question, lessons }) =>
        !search(question)
          .slice(0, 3)
          .some(({ lesson }) => lessons.includes(lesson.id)),
    )
    expect(missed.length, missed.map(({ question }) => question).join('\n')).toBeLessThan(
      0.15 * questions.length,
    )
  })

  test('a query about something else finds nothing', { tags: 'slow' }, () => {
    expect(readQueries(UNRELATED_QUERIES).filter(({ question }) => search(question).length > 0)).toEqual([])
  })
})

test('every title and common question finds its lesson', { tags: 'slow' }, () => {
  for (const { id, title } of COURSE_LESSONS) expect(findLessons(title), title).toContain(id)
  for (const { lesson, text } of RAFT_FAQ) expect(findLessons(text), text).toContain(lesson)
})

test('the text of a step leads to that step', { tags: 'slow' }, () => {
  for (const lesson of COURSE_LESSONS) {
    const { steps } = lesson
    const found = searchCourse(steps.at(-1)?.text ?? '').find((result) => result.lesson === lesson)
    expect(found?.step, lesson.id).toBe(steps.length)
  }
})

test('an empty or unrelated search finds nothing', () => {
  expect(
    [
      '',
      ' ',
      '((',
      'marmalade',
      'how to be a better team leader',
      'how to trim a beard',
      'python 3.11',
    ].flatMap(findLessons),
  ).toEqual([])
})

describe('in Chinese', () => {
  const find = (query: string) => chinese.searchCourse(query).map(({ lesson }) => lesson.id)

  test.for([
    ['法定人数', 'more-than-half-down'],
    ['多数派', 'more-than-half-down'],
    ['脑裂', 'two-leaders'],
    ['什么是脑裂？', 'two-leaders'],
    ['快照', 'log-too-long'],
    ['节点宕机怎么办', 'more-than-half-down'],
    ['图８', 'is-a-majority-enough'],
    ['第 5.4.2 节', 'is-a-majority-enough'],
    ['领导人选举', 'who-decides-who-leads'],
    ['图8', 'is-a-majority-enough'],
    ['Figure 13', 'install-snapshot'],
    ['quorum', 'more-than-half-down'],
    ['split brain', 'two-leaders'],
    ['AppendEntries', 'append-entries'],
    ['AppendEntries消息', 'append-entries'],
    ['Raft 和 Paxos 的区别', 'replicated-state-machine'],
    ['图 9', 'leader-completeness'],
    ['安全性证明', 'leader-completeness'],
    ['选主', 'who-decides-who-leads'],
    ['日志同步', 'append-entries'],
    ['一致性算法', 'raft-in-ten-minutes'],
    ['线性一致性', 'may-the-leader-answer-alone'],
    ['拜占庭', 'failure-model'],
    ['幂等', 'carried-out-twice'],
    ['扩容', 'new-empty-server'],
    ['回滚', 'whose-log-is-right'],
    ['偶数', 'more-than-half-down'],
  ] as const)('"%s" finds the lesson %s among the first', ([query, lesson]) =>
    expect(find(query).slice(0, 5)).toContain(lesson),
  )

  test.for([
    ['领导权转移', 'maintenance-transfer'],
    ['leadership transfer', 'maintenance-transfer'],
    ['流水线', 'pipeline-open'],
  ] as const)('"%s" finds the library scenario %s', ([query, scenario]) =>
    expect(chinese.searchScenarioLibrary(query).map(({ entry }) => entry.id)).toContain(scenario),
  )

  test('a figure is found by its whole number only', () => {
    expect(find('图 7').sort()).toEqual(findLessons('Figure 7').sort())
    expect(find('图 1')).toEqual(['replicated-state-machine'])
  })

  test('every title and common question finds its lesson', { tags: 'slow' }, () => {
    for (const { id, title } of chinese.COURSE_LESSONS) expect(find(title), title).toContain(id)
    for (const { lesson, text } of chinese.RAFT_FAQ) expect(find(text), text).toContain(lesson)
  })

  test('an empty or unrelated search finds nothing', () => {
    expect(['。', '什么', '果酱', '图 99'].flatMap(find)).toEqual([])
  })
})
