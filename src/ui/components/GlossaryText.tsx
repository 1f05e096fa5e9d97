import { createContext, type ReactNode, use, useEffect, useId, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { type GlossaryEntry, splitAtGlossaryTerms } from '#content/narration/glossary.ts'
import { ATTACHED_SUFFIX } from '#content/narration/terms.ts'
import { wrapTextRuns } from './jsx-runtime.ts'
import './glossary.css'

/** The terms that the reader has already met. They still show their definitions, but are not underlined. */
export const FamiliarTermsContext = createContext<ReadonlySet<GlossaryEntry>>(new Set())

const SUFFIX_PATTERN = new RegExp(`^${ATTACHED_SUFFIX}`, 'u')
const PREFIX_PATTERN = /[“‘(（]*$/u

/** Renders text in which the first occurrence of each glossary term shows its definition on click. */
export function GlossaryText({ text }: { text: string }) {
  return wrapTextRuns(linkGlossaryTerms(text, new Set()))
}

/**
 * Turns the glossary terms in `text` into definition buttons. Skips terms in `seen` and adds new ones to it.
 */
export function linkGlossaryTerms(text: string, seen: Set<GlossaryEntry>): ReactNode[] {
  const parts = splitAtGlossaryTerms(text)
  const isLinked = parts.map(({ entry }) => {
    if (entry === undefined || seen.has(entry)) return false
    seen.add(entry)
    return true
  })
  let [head, tail] = ['', '']
  return parts.map(({ text: whole, entry }, i) => {
    const part = whole.slice(tail.length)
    tail = ''
    // Browsers may wrap on either side of a button, so keep suffixes and punctuation attached: `“log.”`, `leader’s`.
    if (entry === undefined || !isLinked[i]) {
      head = isLinked[i + 1] ? (PREFIX_PATTERN.exec(part)?.[0] ?? '') : ''
      return part.slice(0, part.length - head.length)
    }
    tail = SUFFIX_PATTERN.exec(parts[i + 1]?.text ?? '')?.[0] ?? ''
    const prefix = isLinked[i - 1] ? '' : head
    return (
      <span key={i} className="glossary-term-wrapper">
        {prefix}
        <GlossaryButton entry={entry}>{part}</GlossaryButton>
        {tail}
      </span>
    )
  })
}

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
      // Space and Enter toggle the card through its button. Any other key may open something beneath it.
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
