import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourcePattern } from '#tooling/testing/source-text.ts'
import { type LinkPreview, loadLinkPreview } from './link-preview.ts'

const loadValidPreview = async (fragment: string): Promise<LinkPreview> => {
  const preview = await loadLinkPreview(fragment)
  if (typeof preview === 'string') throw new Error(preview)
  return preview
}

test('previews a lesson step', async () => {
  expect(await loadValidPreview('#/learn/is-a-majority-enough/5')).toMatchObject({
    title: 'Is a majority enough?',
    step: { at: 5, of: 9 },
    start: '#/learn/is-a-majority-enough',
  })
  expect((await loadValidPreview('#/learn/is-a-majority-enough/99')).step).toEqual({ at: 9, of: 9 })
})

test('previews a step of a library scenario', async () => {
  const { paragraphs, ...others } = await loadValidPreview('#/scenario/leader-crash/3')
  expect(others).toMatchObject({
    title: 'The leader crashes',
    step: { at: 3, of: 6 },
    start: '#/scenario/leader-crash',
  })
  const sentences = SCENARIO_LIBRARY.find(({ id }) => id === 'leader-crash')?.description.split(/(?<=\.) /)
  expect(sentences?.length).toBeGreaterThan(2)
  expect(paragraphs[1]).toBe(sentences?.slice(0, 2).join(' '))
})

test('previews a shared scenario with and without a tour', async () => {
  const withTour = SCENARIO_LIBRARY.find(({ id }) => id === 'split-vote')?.scenario ?? DEFAULT_SCENARIO
  expect(
    await loadValidPreview(await encodeScenarioLink({ ...withTour, name: 'My talk' }, null)),
  ).toMatchObject({
    title: 'My talk',
    step: { at: 1, of: 5 },
    start: null,
  })
  const plain = await loadValidPreview(await encodeScenarioLink({ ...DEFAULT_SCENARIO, name: '' }, null))
  expect(plain).toMatchObject({ title: 'A Raft cluster', step: null })
  expect(plain.paragraphs[1]).toContain('cluster of 5 servers')
})

test('keeps descriptions short and free of markup and citations', async () => {
  for (const { id } of SCENARIO_LIBRARY) {
    const text = (await loadValidPreview(`#/scenario/${id}`)).paragraphs.join(' ')
    expect(text).not.toMatch(/\*\*|§|\bD \d/)
    expect(text.length).toBeLessThan(330)
  }
})

test.for([
  ['#/', /is incomplete/],
  ['#/elsewhere/3', /no page/],
  ['#/learn/no-such-lesson/2', /no lesson/],
  ['#/scenario/no-such-one', /no scenario/],
  ['#w1.abc', sourcePattern('linkIncomplete')],
] as const)('returns an error message for %s', async ([fragment, text]) => {
  expect(await loadLinkPreview(fragment)).toMatch(text)
})
