import { expect, it } from 'vitest'
import { BREAKABLE_RULES } from '../../../core/raft/settings.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { type EventSentence, toPlainText } from '../sentence.ts'
import { describeFact } from './tell.ts'
import { FACT_SAMPLES } from './testing/test-kit.ts'

/*
 * sentences.txt has every sentence that can be told of a fact, to be read from top to bottom: first what it means, if
 * that is said, then the paper's terms. `npx vitest run tell --update` writes it anew.
 */
/** So much fits on one line under the stage. */
const MAX_SUMMARY_LENGTH = 70

const RuleBroken = BREAKABLE_RULES.map((broken) => ({ server: 2, rule: '§5.2', broken }))
const all = Object.entries({ ...FACT_SAMPLES, RuleBroken }).map(([kind, samples]) => ({
  kind,
  sentences: samples.map((fields) => describeFact({ kind, ...fields } as unknown as Fact)),
}))

it('every sentence is as it was read and agreed to', async () => {
  const blocks = all.map(({ kind, sentences }) => [kind, ...sentences.map(formatSample)].join('\n'))
  const text = `${blocks.join('\n\n')}\n`
  await expect(text).toMatchFileSnapshot('testing/sentences.txt')
})

function formatSample(sentence: EventSentence): string {
  const lines = [sentence.summary.join(' '), toPlainText(sentence)].filter(Boolean)
  return `  ${sentence.weight.padEnd(5)}  ${lines.join('\n         ')}`
}

it('what it means is said in one or two statements that fit on one line', () => {
  const summaries = all.flatMap(({ sentences }) => sentences.map(({ summary }) => summary))
  expect(summaries.filter((meaning) => meaning.length > 2)).toEqual([])
  const statements = summaries.flat()
  expect(statements.length).toBeGreaterThan(100)
  const lines = summaries.map((meaning) => meaning.join(' '))
  expect(lines.filter((line) => line.length > MAX_SUMMARY_LENGTH)).toEqual([])
  expect(statements.filter((text) => !/^[A-Z].*\.$/.test(text) || text.includes('. '))).toEqual([])
})

it('each broken rule is told in its own words', () => {
  const texts = RuleBroken.map((fields) =>
    toPlainText(describeFact({ kind: 'RuleBroken', ...fields } as unknown as Fact)),
  )
  expect(new Set(texts).size).toBe(texts.length)
})
