import { expect, it } from 'vitest'
import { BREAKABLE_RULES } from '#core/raft/model/settings.ts'
import type { Fact } from '#core/simulation/facts.ts'
import { importInChinese } from '../../locales/testing/chinese.ts'
import {
  type EventSentence,
  formatEventSentenceAsText,
  formatSentenceParts,
  splitLeadingName,
} from '../sentence.ts'
import { describeFact } from './describe-fact.ts'
import { FACT_SAMPLES } from './testing/fact-samples.ts'

/*
 * testing/sentences.txt lists the summary and technical text of every sample fact, for proofreading.
 * Regenerate it with `npx vitest run describe-fact --update`.
 */
/** The number of characters that fit on one line below the stage. */
const MAX_SUMMARY_LENGTH = 70

const RuleBroken = BREAKABLE_RULES.map((broken) => ({ server: 2, rule: '§5.2', broken }))
const all = Object.entries({ ...FACT_SAMPLES, RuleBroken }).map(([kind, samples]) => ({
  kind,
  sentences: samples.map((fields) => describeFact({ kind, ...fields } as unknown as Fact)),
}))

it('every sentence matches the reviewed snapshot', async () => {
  const blocks = all.map(({ kind, sentences }) => [kind, ...sentences.map(formatSample)].join('\n'))
  const text = `${blocks.join('\n\n')}\n`
  await expect(text).toMatchFileSnapshot('testing/sentences.txt')
})

function formatSample(sentence: EventSentence): string {
  const lines = [sentence.summary.join(' '), formatEventSentenceAsText(sentence)].filter(Boolean)
  return `  ${sentence.importance.padEnd(7)}  ${lines.join('\n           ')}`
}

it('each summary has at most two statements and fits on one line', () => {
  const summaries = all.flatMap(({ sentences }) => sentences.map(({ summary }) => summary))
  expect(summaries.filter((meaning) => meaning.length > 2)).toEqual([])
  const statements = summaries.flat()
  expect(statements.length).toBeGreaterThan(100)
  const lines = summaries.map((meaning) => meaning.join(' '))
  expect(lines.filter((line) => line.length > MAX_SUMMARY_LENGTH)).toEqual([])
  expect(statements.filter((text) => !/^[A-Z].*\.$/.test(text) || text.includes('. '))).toEqual([])
})

it('each broken rule has a distinct description', () => {
  const texts = RuleBroken.map((fields) =>
    formatEventSentenceAsText(describeFact({ kind: 'RuleBroken', ...fields } as unknown as Fact)),
  )
  expect(new Set(texts).size).toBe(texts.length)
})

it('every fact is described in Chinese, beginning with its subject', async () => {
  const chinese = await importInChinese(() => import('./describe-fact.ts'))
  for (const [kind, samples] of Object.entries({ ...FACT_SAMPLES, RuleBroken }))
    for (const fields of samples) {
      const sentence = chinese.describeFact({ kind, ...fields } as unknown as Fact)
      expect(splitLeadingName(sentence).name).toBe(sentence.subject)
      for (const text of [...sentence.summary, formatSentenceParts(sentence.parts)]) {
        expect(text).toMatch(/\p{Script=Han}.*。$/u)
        expect(text).not.toMatch(/。 |\p{Script=Han} \p{Script=Han}|\p{Script=Han}\w|\w\p{Script=Han}/u)
      }
    }
})
