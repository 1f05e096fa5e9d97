import { expect, test } from 'vitest'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { loadLinkHeading } from './link-heading.ts'

test('names a lesson and its step', async () => {
  expect(await loadLinkHeading('#/learn/is-a-majority-enough/5')).toEqual({
    title: 'Is a majority enough?',
    step: { number: 5, total: 9 },
  })
  expect((await loadLinkHeading('#/learn/is-a-majority-enough/99'))?.step).toEqual({ number: 9, total: 9 })
})

test('finds the step of a scenario with steps', async () => {
  expect((await loadLinkHeading('#/scenario/figure-8/3'))?.step?.number).toBe(3)
})

test.for([
  ['My run', 'My run'],
  ['', 'A Raft cluster'],
] as const)('a shared scenario named "%s" has the title "%s"', async ([name, title]) => {
  const link = await encodeScenarioLink({ ...DEFAULT_SCENARIO, name }, null)
  expect(await loadLinkHeading(link)).toEqual({ title, step: null })
})

test.for(['#/', '#/elsewhere/3', '#/learn/no-such-lesson/2', '#/scenario/no-such-one', '#w1.abc'])(
  '%s has no heading',
  async (fragment) => {
    expect(await loadLinkHeading(fragment)).toBeNull()
  },
)
