import { createContext, type ReactNode, use, useEffect, useId, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { type GlossaryEntry, splitAtGlossaryTerms } from '#content/narration/glossary.ts'
import { ATTACHED_SUFFIX } from '#content/narration/terms.ts'
import { wrapTextRuns } from './jsx-runtime.ts'
import './glossary.css'

/** The terms that the reader has already met. They still show their definitions, but are not underlined. */
export const FamiliarTermsContext = createContext<ReadonlySet<GlossaryEntry>>(new Set())

/** The word ending and punctuation at the start of a text, such as the `’s` that follows `leader`. */
const SUFFIX_PATTERN = new RegExp(`^${ATTACHED_SUFFIX}`, 'u')
/** The opening quotation marks and parentheses at the end of a text. */
const PREFIX_PATTERN = /[“‘(（]*$/u

/** Renders text in which the first occurrence of each glossary term shows its definition on click. */
export function GlossaryText({ text }: { text: string }) {
  return wrapTextRuns(linkGlossaryTerms(text, new Set()))
}

/** Turns the glossary terms in `text` into definition buttons. Skips terms in `seen` and adds new ones to it. */
export function linkGlossaryTerms(text: string, seen: Set<GlossaryEntry>): ReactNode[] {
  // The parts alternate between plain text, which may be empty, and terms.
  const parts = splitAtGlossaryTerms(text)
  const isLinked = parts.map(({ entry }) => {
    if (entry === undefined || seen.has(entry)) return false
    seen.add(entry)
    return true
  })
  // Browsers may break a line on either side of a button, even within `“log.”` or `leader’s`. So the characters that
  // touch a term move out of the neighboring parts and into the term's wrapper, in which lines do not break.
  let prefixOfNextTerm = ''
  let suffixOfLastTerm = ''
  return parts.map(({ text: part, entry }, i) => {
    if (entry === undefined || !isLinked[i]) {
      const remainder = part.slice(suffixOfLastTerm.length)
      suffixOfLastTerm = ''
      prefixOfNextTerm = isLinked[i + 1] ? matchOrEmpty(PREFIX_PATTERN, remainder) : ''
      return remainder.slice(0, remainder.length - prefixOfNextTerm.length)
    }
    suffixOfLastTerm = matchOrEmpty(SUFFIX_PATTERN, parts[i + 1]?.text ?? '')
    return (
      <span key={i} className="glossary-term-wrapper">
        {prefixOfNextTerm}
        <GlossaryButton entry={entry}>{part}</GlossaryButton>
        {suffixOfLastTerm}
      </span>
    )
  })
}

const matchOrEmpty = (pattern: RegExp, text: string): string => pattern.exec(text)?.[0] ?? ''

/** A glossary term that shows its definition on click. Avoids the Popover API, which needs Safari 17. */
function GlossaryButton({ entry, children }: { entry: GlossaryEntry; children: string }) {
  const id = useId()
  const button = useRef<HTMLButtonElement>(null)
  const card = useRef<HTMLDivElement>(null)
  const [isOpen, setOpen] = useState(false)
  useEffect(() => {
    if (!isOpen) return
    const closeIfOutside = ({ target }: Event) => {
      const isInside = target instanceof Node && [button, card].some((ref) => ref.current?.contains(target))
      if (!isInside) setOpen(false)
    }
    const closeOnKey = (event: KeyboardEvent) => {
      // Space and Enter toggle the card through its button. Any other key closes the card, because the key may be a
      // shortcut that opens something the card would cover. Escape is consumed, so that it closes only the card.
      if (event.key === ' ' || event.key === 'Enter') return
      if (event.key === 'Escape') event.stopPropagation()
      setOpen(false)
    }
    const listeners = new AbortController()
    const options = { capture: true, signal: listeners.signal }
    addEventListener('pointerdown', closeIfOutside, options)
    addEventListener('click', closeIfOutside, options)
    addEventListener('keydown', closeOnKey, options)
    return () => listeners.abort()
  }, [isOpen])
  return (
    <>
      <button
        type="button"
        className="glossary-term"
        data-familiar={use(FamiliarTermsContext).has(entry) || undefined}
        ref={button}
        aria-expanded={isOpen}
        aria-describedby={isOpen ? id : undefined}
        onClick={() => setOpen(!isOpen)}
      >
        {children}
      </button>
      {isOpen &&
        createPortal(
          <div id={id} ref={card} role="alert" className="glossary-card">
            <b>{entry.word}</b> {entry.definition}
          </div>,
          document.body,
        )}
    </>
  )
}
