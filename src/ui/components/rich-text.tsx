import { type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { type GlossaryEntry, splitAtGlossaryTerms } from '#content/narration/glossary.ts'
import {
  formatCitation,
  formatPaperSectionTitle,
  paperSectionUrl,
} from '#content/narration/paper-sections.ts'
import type { SentencePart } from '#content/narration/sentence.ts'
import { ATTACHED_SUFFIX } from '#content/narration/terms.ts'
import { t } from '#core/i18n/translate.ts'
import { wrapTextRuns } from './jsx-runtime.ts'
import './glossary.css'

const SUFFIX_PATTERN = new RegExp(`^${ATTACHED_SUFFIX}`, 'u')

/** Renders text in which the first occurrence of each glossary term shows its definition on click. */
export function GlossaryText({ text }: { text: string }) {
  return wrapTextRuns(linkGlossaryTerms(text, new Set()))
}

/**
 * Turns the glossary terms in `text` into definition buttons. Skips terms in `seen` and adds new ones to it.
 */
export function linkGlossaryTerms(text: string, seen: Set<GlossaryEntry>): ReactNode[] {
  const parts = splitAtGlossaryTerms(text)
  let tail = ''
  return parts.map(({ text: whole, entry }, i) => {
    const part = whole.slice(tail.length)
    tail = ''
    if (entry === undefined || seen.has(entry)) return part
    seen.add(entry)
    // Browsers may wrap after a button, so keep suffixes and punctuation attached: `log.`, `leader’s`.
    tail = SUFFIX_PATTERN.exec(parts[i + 1]?.text ?? '')?.[0] ?? ''
    return (
      <span key={i} className="glossary-term-wrapper">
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

interface PaperSectionLinkProps {
  /** The citation, for example `§5.4.2`. */
  readonly rule: string
  readonly className?: string
  /** The link's tab index. Pass -1 inside a list that manages keyboard focus by row. */
  readonly tabIndex?: number
}

/** A link that opens a section of the Raft paper or thesis in a new tab. */
export function PaperSectionLink({ rule, className = '', tabIndex }: PaperSectionLinkProps) {
  const citation = formatCitation(rule)
  const title = formatPaperSectionTitle(rule)
  return (
    <a
      className={`section ${className}`}
      href={paperSectionUrl(rule)}
      target="_blank"
      rel="noreferrer"
      title={title}
      aria-label={t('{citation} ({title}; opens in a new tab)', { citation, title })}
      tabIndex={tabIndex}
    >
      {citation}
    </a>
  )
}

/** Renders a narration sentence with its emphasized parts in bold. */
export function NarrationSentenceText({ parts }: { parts: readonly SentencePart[] }) {
  // Parts are never reordered, so the index is a stable key.
  return wrapTextRuns(parts.map((part, i) => (part.strong === true ? <b key={i}>{part.text}</b> : part.text)))
}
