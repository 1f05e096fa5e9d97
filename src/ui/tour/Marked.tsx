import { Fragment } from 'react'
import type { GlossaryEntry } from '../../content/narration/glossary.ts'
import { PaperSectionLink } from '../components/Section.tsx'
import { linkGlossaryTerms } from '../components/Words.tsx'

/**
 * Matches `**bold**` with any attached suffix, `_italics_` outside words, and citations such as `§5.4.2` or
 * `D 9.6` (thesis).
 */
const MARKUP_PATTERN = /(\*\*[^*]+\*\*[^\s*_]*|(?<!\w)_[^_]+_(?!\w)|§\d+(?:\.\d+)*|\bD \d+(?:\.\d+)+)/

/**
 * Renders a tour step's markup: `**bold**`, `_italics_`, citations as links to the paper, and glossary terms
 * with definitions.
 */
export function TourMarkupText({ text }: { text: string }) {
  const seen = new Set<GlossaryEntry>()
  return text.split(MARKUP_PATTERN).map((part, i) => {
    if (i % 2 === 0) return <Fragment key={i}>{linkGlossaryTerms(part, seen)}</Fragment>
    if (part.startsWith('**')) return <b key={i}>{linkGlossaryTerms(part.replaceAll('**', ''), seen)}</b>
    if (part.startsWith('_')) return <i key={i}>{part.slice(1, -1)}</i>
    return <PaperSectionLink key={i} rule={part} />
  })
}
