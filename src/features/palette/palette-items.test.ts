import { expect, test } from 'vitest'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { getReason } from '#content/reasons/reasons.ts'
import { searchCourse } from '#content/search/search.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { SETTING_DEFINITIONS } from '#core/scenario/settings/all-definitions.ts'
import { Run } from '#engine/client/run/run.ts'
import { listPaletteItems, searchPaletteItems } from './palette-items.ts'
import { findLessonItems, searchPalette } from './palette-search.ts'

const items = listPaletteItems(new Run(), COURSE_LESSONS)
const search = (query: string) => searchPalette(items, query, findLessonItems(query))
const findLabels = (query: string) => search(query).map(({ label }) => label)

test('every item has a unique name, which finds it first', { tags: 'slow' }, () => {
  const names = items.map(({ category, label }) => `${category} ${label}`)
  expect(names).toEqual([...new Set(names)])
  for (const { label } of items) expect(findLabels(label)[0]?.toLowerCase()).toBe(label.toLowerCase())
})

test('every setting can be found by its label', { tags: 'slow' }, () => {
  for (const { label } of SETTING_DEFINITIONS) expect(findLabels(label), label).not.toEqual([])
})

test.for([
  ['timeout shortest', 'Shortest election timeout'],
  ['  PREVOTE ', 'PreVote'],
  ['check a trace', 'Check your Raft'],
  ['vote twice', 'Vote for at most one candidate per term'],
  ['what is a quorum', 'quorum'],
  ['what gets saved to disk', 'What must be on disk?'],
  ['can there be two leaders at once', 'Can there be two leaders?'],
  ['what happens if the leader crashes', 'Raft in ten minutes'],
] as const)('"%s" finds "%s" first', ([query, label]) => expect(findLabels(query)[0]).toBe(label))

test('a reason is found by its words, and shows the text that "Why?" gives', () => {
  const { title, text } = getReason('splitVote')
  expect(search('divide the votes')).toContainEqual(expect.objectContaining({ label: title, detail: text }))
})

test('an empty search lists everything, and scattered letters match nothing', () => {
  expect(findLabels(' ')).toHaveLength(items.length)
  expect(findLabels('hrtbt')).toEqual([])
})

test('a bug is found by its description and by the text of its rules', { tags: 'slow' }, () => {
  const bugs = items.filter(({ category }) => category === 'Rule')
  for (const { requirement, about, rules } of BUGS)
    for (const query of [about, ...rules.map((rule) => RULE_TEXT[rule].text)])
      expect(searchPaletteItems(bugs, query).map(({ label }) => label)).toContain(requirement)
})

test.for(['nextIndex', 'matchIndex'])('%s opens a moment at which the two differ', (term) => {
  const [first] = searchPaletteItems(items, term)
  expect(first).toMatchObject({ category: 'Glossary', run: expect.any(Function) })
  const lesson = COURSE_LESSONS.find(({ id }) => id === first?.opens?.id)
  const steps = lesson?.steps
  expect(steps?.[(first?.opens?.step ?? 0) - 1]?.id).toBe('next-and-match')
})

test('every glossary term has a step, or is found in the text of one', () => {
  const withoutStep = items.filter(({ category, opens }) => category === 'Glossary' && !opens)
  expect(withoutStep.map(({ label }) => label).filter((label) => searchCourse(label).length === 0)).toEqual(
    [],
  )
})

test('hyphens make no difference', () => {
  expect(findLabels('pre-vote')[0]).toBe('PreVote')
  expect(findLabels('pre-vote')).toEqual(findLabels('prevote'))
})

test('a figure leads to the step that shows it', () => {
  expect(search('Figure 6').map(({ opens }) => opens)).toEqual([
    { kind: 'lesson', id: 'when-is-a-command-safe', step: 7 },
  ])
})

test.for(['what is the offside rule in soccer', 'vegan lasagna', 'Figure 99'])(
  '"%s" finds nothing',
  (query) => expect(findLabels(query)).toEqual([]),
)

test.for(['can two leaders', 'when is command safe'])('"%s" lists no lesson twice', (query) => {
  const labels = findLabels(query)
  expect(labels.length).toBeGreaterThan(1)
  expect(labels).toEqual([...new Set(labels)])
})

test.for(['why ra', 'why does a le', 'how do I cr'])('the unfinished question "%s" has results', (query) => {
  expect(search(query)).not.toEqual([])
})
