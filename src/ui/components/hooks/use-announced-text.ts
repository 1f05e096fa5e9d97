// Reads new text, such as a lesson's next step, to users of screen readers. Making the text itself a live region does
// not work: browsers report its paragraphs in no particular order, some of them twice, and Orca leaves out the buttons
// within a sentence, such as glossary terms. So the new paragraphs are copied into a hidden live region, as one text.

import { type RefObject, useEffect } from 'react'
import { joinSentences } from '#core/i18n/join.ts'

/** The elements that are read as a whole. */
const PASSAGES = 'h1, h2, h3, p, li, tr, pre, button, [role=img]'
/** The elements that are left out, because they are hidden or have their own announcements. */
const SKIPPED = '[aria-live], [role=status], [role=alert], [aria-hidden=true]'

/** How long changes are collected. A move of the focus has to be spoken first, or it would cut the text off. */
const COLLECT_MS = 400
/** How long the copy stays. Someone who reads the page later should not find the text twice. */
const COPY_LIFETIME_MS = 3000

/**
 * Announces the text of an element, and from then on each passage that is new or has changed, in reading order. A part
 * with `aria-live="off"` is left out.
 * @param isEnabled While it is false, nothing is announced.
 */
export function useAnnouncedText(ref: RefObject<HTMLElement | null>, isEnabled = true): void {
  useEffect(() => {
    const element = ref.current
    if (element === null || !isEnabled) return
    const region = createLiveRegion()
    let known: readonly string[] = []
    let timer: number | undefined
    const announceChanges = () => {
      timer = undefined
      const passages = listPassages(element)
      const added = passages.filter((passage) => !known.includes(passage))
      known = passages
      const isHidden = element.closest('[aria-hidden=true], [inert]') !== null
      if (added.length > 0 && !isHidden) region.announce(joinSentences(...added.map(endWithPause)))
    }
    const collect = () => {
      timer ??= window.setTimeout(announceChanges, COLLECT_MS)
    }
    const observer = new MutationObserver(collect)
    observer.observe(element, { subtree: true, childList: true, characterData: true })
    collect()
    return () => {
      observer.disconnect()
      clearTimeout(timer)
      region.remove()
    }
  }, [ref, isEnabled])
}

function listPassages(parent: Element): string[] {
  return [...parent.children].flatMap((child) => {
    if (child.matches(SKIPPED)) return []
    if (!child.matches(PASSAGES)) return listPassages(child)
    // biome-ignore lint/performance/useDomNodeTextContent: Only it separates lines, and omits what CSS hides.
    return child.getAttribute('aria-label') || (child as HTMLElement).innerText?.trim() || []
  })
}

/** Adds a period to a heading or a label, which would otherwise run into the next passage. */
const endWithPause = (passage: string): string => passage.replace(/[\p{L}\p{N}]$/u, '$&.')

/** Adds a hidden live region to the page. Its text is in a closed shadow tree, to keep it out of the page's own text. */
function createLiveRegion() {
  const host = document.body.appendChild(document.createElement('div'))
  host.className = 'visually-hidden'
  host.setAttribute('aria-live', 'polite')
  // At the end of the body, it would make the page scroll.
  host.style.top = '0'
  const copy = host.attachShadow({ mode: 'closed' })
  return {
    announce(text: string) {
      // Earlier text stays, because the browser may not have reported it yet.
      const paragraph = document.createElement('p')
      paragraph.textContent = text
      copy.append(paragraph)
      setTimeout(() => paragraph.remove(), COPY_LIFETIME_MS)
    },
    remove: () => host.remove(),
  }
}
