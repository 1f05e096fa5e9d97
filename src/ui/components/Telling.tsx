import type { EventSentence } from '../../content/narration/sentence.ts'

/** Renders a narration sentence with its emphasized parts in bold. */
export function SentenceText({ sentence }: { sentence: EventSentence }) {
  // Parts are never reordered, so the index is a stable key.
  return sentence.parts.map((part, i) => (part.strong === true ? <b key={i}>{part.text}</b> : part.text))
}
