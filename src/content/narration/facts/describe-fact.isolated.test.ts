import { expect, it } from 'vitest'
import { importInChinese } from '../../locales/testing/chinese.ts'
import {
  type EventSentence,
  formatEventSentenceAsText,
  formatSentenceParts,
  splitLeadingName,
} from '../sentence.ts'
import { formatClaim } from './claim.ts'
import { describeEventWithoutFacts, describeFact } from './describe-fact.ts'
import {
  SAMPLE_FACTS,
  SAMPLE_GROUP_SUMMARIES,
  SAMPLE_TRIGGERS,
  SAMPLE_UPDATES,
} from './testing/claim-samples.ts'

/** The number of characters that fit on one line below the ring. */
const MAX_SUMMARY_LENGTH = 70

// testing/sentences.txt is the one place that pins the English of captions. Regenerate it with
// `npx vitest run describe-fact --update`.
it('every sentence matches the reviewed snapshot', async () => {
  const kinds = [...new Set(SAMPLE_FACTS.map(({ kind }) => kind))]
  const blocks = [
    ...kinds.map((kind) => [
      kind,
      ...SAMPLE_FACTS.filter((fact) => fact.kind === kind)
        .map(describeFact)
        .map(formatSample),
    ]),
    ['Events without facts', ...SAMPLE_TRIGGERS.map(describeEventWithoutFacts).map(formatSample)],
    [
      'Groups of facts',
      ...new Set(SAMPLE_GROUP_SUMMARIES.map((summary) => `  ${summary.map(formatClaim).join(' ')}`)),
    ],
    ['Updates to a summary', ...SAMPLE_UPDATES.map((update) => `  ${formatClaim(update)}`)],
  ]
  await expect(`${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`).toMatchFileSnapshot(
    'testing/sentences.txt',
  )
})

function formatSample(sentence: EventSentence): string {
  const lines = [sentence.summary.join(' '), formatEventSentenceAsText(sentence)].filter(Boolean)
  return `  ${sentence.importance.padEnd(7)}  ${lines.join('\n           ')}`
}

it('each summary has at most two statements and fits on one line', () => {
  const summaries = SAMPLE_FACTS.map((fact) => describeFact(fact).summary)
  expect(summaries.filter((meaning) => meaning.length > 2)).toEqual([])
  const statements = summaries.flat()
  expect(statements.length).toBeGreaterThan(100)
  const lines = summaries.map((meaning) => meaning.join(' '))
  expect(lines.filter((line) => line.length > MAX_SUMMARY_LENGTH)).toEqual([])
  expect(statements.filter((text) => !/^[A-Z].*\.$/.test(text) || text.includes('. '))).toEqual([])
})

it('each bug has a distinct description', () => {
  const texts = SAMPLE_FACTS.filter(({ kind }) => kind === 'BugTriggered')
    .map(describeFact)
    .map(formatEventSentenceAsText)
  expect(new Set(texts).size).toBe(texts.length)
})

it('every description begins with its subject', () => {
  const sentences = SAMPLE_FACTS.map(describeFact)
  expect(sentences.filter((sentence) => splitLeadingName(sentence).name !== sentence.subject)).toEqual([])
})

it('every fact is described in Chinese, beginning with its subject', async () => {
  const chinese = await importInChinese(() => import('./describe-fact.ts'))
  for (const fact of SAMPLE_FACTS) {
    const sentence = chinese.describeFact(fact)
    expect(splitLeadingName(sentence).name).toBe(sentence.subject)
    for (const text of [...sentence.summary, formatSentenceParts(sentence.parts)]) {
      expect(text).toMatch(/\p{Script=Han}.*。$/u)
      expect(text).not.toMatch(/。 |\p{Script=Han} \p{Script=Han}|\p{Script=Han}\w|\w\p{Script=Han}/u)
    }
  }
})
