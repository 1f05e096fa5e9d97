import { LONGEST_STOP_TEXT, MOST_STOPS, MOST_TARGETS, type Stop } from '../../core/scenario/stops.ts'
import type { Sentence } from '../narration/sentence.ts'
import type { Caption } from './chain.ts'

/** How something came about, as stops: of the chain of causes what is enough to follow it. What happens at one time is one. */
export function stopsOf(captions: readonly Caption[]): Stop[] {
  const stops: Stop[] = []
  for (const { at, skip, sentences, targets, isStep } of captions) {
    if (!isStep) continue
    const beats = sentences.filter(({ weight }) => weight === 'beat')
    const before = stops.at(-1)?.at === at ? stops.pop() : undefined
    const told = (beats.length > 0 ? beats : sentences).map(textOf)
    const text = clipped([...(before === undefined ? [] : [before.text]), ...told])
    const all = new Map([...(before?.targets ?? []), ...targets].map((one) => [JSON.stringify(one), one]))
    stops.push({
      at,
      skip,
      text,
      targets: [...all.values()].slice(0, MOST_TARGETS),
      shows: [],
      question: null,
      notes: '',
    })
  }
  // What it has led to is the last of them.
  return stops.slice(-MOST_STOPS + 1)
}

/** In plain words, if there are any; a stop has no room for the paper's terms as well. */
function textOf({ meaning: [what, why], who, parts, rule }: Sentence): string {
  const inTerms = parts.map(({ text, strong }) => (strong === true ? `**${text}**` : text)).join('')
  const words = what === undefined ? [who, ended(inTerms)] : [`**${what}**`, why]
  return [...words, rule].filter(Boolean).join(' ')
}

const ended = (text: string): string => (/[.!?]\**$/.test(text) ? text : `${text}.`)

/** As many sentences as a stop has room for. */
function clipped(sentences: readonly string[]): string {
  const text = sentences.join(' ')
  return text.length <= LONGEST_STOP_TEXT ? text : clipped(sentences.slice(0, -1))
}
