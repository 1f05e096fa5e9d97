import { expect, it } from 'vitest'
import { BREAKABLE_RULES } from '../../../core/raft/settings.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { plain, type Sentence } from '../sentence.ts'
import { tell } from './tell.ts'
import { SAMPLES } from './testing/test-kit.ts'

/*
 * sentences.txt has every sentence that can be told of a fact, to be read from top to bottom: first what it means, if
 * that is said, then the paper's terms. `npx vitest run tell --update` writes it anew.
 */
/** So much fits on one line under the stage. */
const MOST_CHARACTERS = 70

const RuleBroken = BREAKABLE_RULES.map((broken) => ({ server: 2, rule: '§5.2', broken }))
const all = Object.entries({ ...SAMPLES, RuleBroken }).map(([kind, samples]) => ({
  kind,
  sentences: samples.map((fields) => tell({ kind, ...fields } as unknown as Fact)),
}))

it('every sentence is as it was read and agreed to', async () => {
  const blocks = all.map(({ kind, sentences }) => [kind, ...sentences.map(written)].join('\n'))
  const text = `${blocks.join('\n\n')}\n`
  await expect(text).toMatchFileSnapshot('testing/sentences.txt')
})

function written(sentence: Sentence): string {
  const lines = [sentence.meaning.join(' '), plain(sentence)].filter(Boolean)
  return `  ${sentence.weight.padEnd(5)}  ${lines.join('\n         ')}`
}

it('what it means is said in one or two statements that fit on one line', () => {
  const meanings = all.flatMap(({ sentences }) => sentences.map(({ meaning }) => meaning))
  expect(meanings.filter((meaning) => meaning.length > 2)).toEqual([])
  const statements = meanings.flat()
  expect(statements.length).toBeGreaterThan(100)
  const lines = meanings.map((meaning) => meaning.join(' '))
  expect(lines.filter((line) => line.length > MOST_CHARACTERS)).toEqual([])
  expect(statements.filter((text) => !/^[A-Z].*\.$/.test(text) || text.includes('. '))).toEqual([])
})

it('each broken rule is told in its own words', () => {
  const told = RuleBroken.map((fields) => plain(tell({ kind: 'RuleBroken', ...fields } as unknown as Fact)))
  expect(new Set(told).size).toBe(told.length)
})
