import { useEffect, useId, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { sanitizeMultilineInput } from '#services/persistence/names.ts'

interface Props {
  readonly label: string
  readonly value: string
  readonly maxLength: number
  /** The height of the textarea in lines of text. Omit it for a single-line input. */
  readonly rows?: number
  readonly help?: string
  readonly placeholder?: string
  /** Called to save the text. `coalesce` is true if this save should join the previous one's undo step. */
  readonly onSave: (text: string, coalesce: boolean) => void
}

const SAVE_DEBOUNCE_MS = 500

/** A labeled text field that saves after a pause in typing, on blur, on unmount and when the page is left. */
export function AutosaveTextField({ label, value, maxLength, rows, help, placeholder, onSave }: Props) {
  const id = useId()
  const [draft, setDraft] = useState<string | null>(null)
  const save = useAutosave(draft, (text, coalesce) =>
    onSave(sanitizeMultilineInput(text, maxLength), coalesce),
  )
  const text = draft ?? value
  const remaining = maxLength - text.length
  const field = {
    id,
    className: 'field',
    value: text,
    maxLength,
    placeholder,
    'aria-describedby': `${id}-help`,
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => setDraft(currentTarget.value),
    onBlur: () => {
      save()
      setDraft(null)
    },
  }
  const isNearlyFull = remaining <= maxLength / 10
  return (
    <div className="step-field">
      <label htmlFor={id}>{label}</label>
      {rows === undefined ? <input {...field} autoComplete="off" /> : <textarea {...field} rows={rows} />}
      <p id={`${id}-help`} aria-live="polite">
        {isNearlyFull
          ? t('{remaining, plural, one {# character} other {# characters}} left', { remaining })
          : help}
      </p>
    </div>
  )
}

/** Saves `draft` after a debounce delay. Returns a function that saves it immediately. */
function useAutosave(draft: string | null, write: Props['onSave']): () => void {
  const latest = useRef({ draft, write })
  const hasSaved = useRef(false)
  useEffect(() => {
    latest.current = { draft, write }
    if (draft === null) hasSaved.current = false
  })
  const [save] = useState(() => () => {
    const { draft, write } = latest.current
    if (draft === null) return
    write(draft, hasSaved.current)
    hasSaved.current = true
  })
  useEffect(() => {
    if (draft === null) return
    const timer = setTimeout(save, SAVE_DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [draft, save])
  useEffect(() => {
    addEventListener('pagehide', save)
    return () => {
      removeEventListener('pagehide', save)
      save()
    }
  }, [save])
  return save
}
