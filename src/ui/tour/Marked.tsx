import { Fragment } from 'react'
import type { GlossaryEntry } from '../../content/narration/glossary.ts'
import { Section } from '../components/Section.tsx'
import { explained } from '../components/Words.tsx'

/** `**strong**` with what belongs to it, `_terms_` that do not begin within a word, and sections: `§5.4.2`, `D 9.6`. */
const MARKS = /(\*\*[^*]+\*\*[^\s*_]*|(?<!\w)_[^_]+_(?!\w)|§\d+(?:\.\d+)*|\bD \d+(?:\.\d+)+)/

/**
 * A stop's text: `**what matters**` is strong, `_the paper's terms_` stand back, sections lead to the paper, and Raft's
 * words explain themselves.
 */
export function Marked({ text }: { text: string }) {
  const seen = new Set<GlossaryEntry>()
  return text.split(MARKS).map((part, i) => {
    if (i % 2 === 0) return <Fragment key={i}>{explained(part, seen)}</Fragment>
    if (part.startsWith('**')) return <b key={i}>{explained(part.replaceAll('**', ''), seen)}</b>
    if (part.startsWith('_')) return <i key={i}>{part.slice(1, -1)}</i>
    return <Section key={i} rule={part} />
  })
}
