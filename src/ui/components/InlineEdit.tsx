import {
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { createPortal } from 'react-dom'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { fieldRequestStore, type RequestableField } from '#services/ui-state/field-request.ts'
import { useRun } from './hooks/run-context.ts'
import './inline-edit.css'

/** What an `InlineEdit` edits. */
export interface EditableValue {
  /** Names the value, such as "currentTerm of S2". */
  readonly label: string
  /** Returns the value as it would be typed. It is called only while editing. */
  readonly getText: () => string
  /** Applies a changed text and returns `null`, or returns the sentence that says why it cannot be applied. */
  readonly commit: (text: string) => string | null
  /** Whether the text is a number, so that a phone offers its keypad. */
  readonly isNumeric?: boolean
  /** An example, which is shown while the field is empty. */
  readonly placeholder?: string
}

interface Props {
  readonly value: EditableValue
  /** A name by which a command can open this field, through `requestFieldEdit`. */
  readonly field?: RequestableField | undefined
  /** Whether Tab stops at the value. Defaults to true. */
  readonly isTabStop?: boolean
  /** The value as it is displayed. */
  readonly children: ReactNode
}

/**
 * A value shown as a button. A text field covers it on a click or Enter, which also pauses the simulation. Enter or
 * leaving the field commits the edit. Escape or resuming playback cancels it. A text that is refused stays in the
 * field, with the reason beside it.
 */
export function InlineEdit({ value, field, isTabStop = true, children }: Props) {
  const run = useRun()
  const button = useRef<HTMLButtonElement>(null)
  /** What opened the text field, or `null` while it is closed. `other` is a key, a touch or a command. */
  const [openedBy, setOpenedBy] = useState<'mouse' | 'other' | null>(null)
  const isEditing = openedBy !== null
  const isRequested = useStore(fieldRequestStore, (request) => request.field === field)
  useEffect(() => {
    if (!isRequested) return
    fieldRequestStore.setState({ field: null })
    pausePlayback(run)
    setOpenedBy('other')
  }, [isRequested, run])
  const close = ({ hadFocus }: EditEnd) => {
    setOpenedBy(null)
    if (!hadFocus) return
    button.current?.focus()
    // For a mouse user, leave nothing focused, so that Space and the arrow keys go on controlling playback.
    if (openedBy === 'mouse') button.current?.blur()
  }
  return (
    <span className="inline-edit" data-editing={isEditing ? '' : undefined}>
      <button
        ref={button}
        type="button"
        tabIndex={!isEditing && isTabStop ? undefined : -1}
        title={t('Edit {label}', { label: value.label })}
        onClick={({ nativeEvent }) => {
          pausePlayback(run)
          const isMouse = 'pointerType' in nativeEvent && nativeEvent.pointerType === 'mouse'
          setOpenedBy(isMouse ? 'mouse' : 'other')
        }}
      >
        {children}
      </button>
      {isEditing && <Editor value={value} onClose={close} />}
    </span>
  )
}

/** How an edit ends. If the text field had the focus, the focus has to move elsewhere. */
interface EditEnd {
  readonly hadFocus: boolean
}

/** The text field, which is mounted for the duration of one edit. */
function Editor({ value, onClose }: { value: EditableValue; onClose: (end: EditEnd) => void }) {
  const run = useRun()
  const input = useRef<HTMLInputElement>(null)
  /** Closing moves the focus, and the resulting blur event must not commit the text. */
  const isClosed = useRef(false)
  const noteId = useId()
  /**
   * What the user has typed, or `null` before the first change. Until then the field follows the value, because the
   * display may still be catching up with the position at which playback paused.
   */
  const [draft, setDraft] = useState<string | null>(null)
  const [error, setError] = useState<string | null>(null)
  const currentText = value.getText()
  const text = draft ?? currentText
  const close = (end: EditEnd) => {
    isClosed.current = true
    onClose(end)
  }
  const commit = (end: EditEnd) => {
    const refusal = text.trim() === currentText ? null : value.commit(text.trim())
    if (refusal === null) close(end)
    else setError(refusal)
  }
  useLayoutEffect(() => input.current?.focus(), [])
  // Keep the whole text selected until the user types, so that typing replaces it.
  useLayoutEffect(() => {
    if (draft === null) input.current?.setSelectionRange(0, currentText.length)
  }, [draft, currentText])
  useEffect(() => run.state.subscribe(({ playing }) => playing && close({ hadFocus: false })))
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return
    // Consume the key. Closing focuses the value's button, which Enter would otherwise press.
    event.preventDefault()
    event.stopPropagation()
    if (event.key === 'Enter') commit({ hadFocus: true })
    else close({ hadFocus: true })
  }
  return (
    <>
      <input
        ref={input}
        style={{ '--length': text.length } as CSSProperties}
        inputMode={value.isNumeric ? 'decimal' : 'text'}
        enterKeyHint="done"
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        aria-label={value.label}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : noteId}
        placeholder={value.placeholder}
        value={text}
        onChange={({ currentTarget }) => {
          setDraft(currentTarget.value)
          setError(null)
        }}
        onKeyDown={onKeyDown}
        onBlur={({ currentTarget }) => {
          // Switching to another window also fires a blur event, but the field then stays the active element.
          const hasLeftField = document.activeElement !== currentTarget
          if (!isClosed.current && hasLeftField) commit({ hadFocus: false })
        }}
      />
      {error !== null && <ErrorNote id={noteId} text={error} anchor={input} />}
    </>
  )
}

/** The distance of the error note from its field, and from the sides of the window. */
const NOTE_GAP_PX = 6

/**
 * Shows why a text was refused, above the field `anchor` or, if there is no space there, below it. The note is rendered
 * into the body, so that no scrolling pane cuts it off.
 */
function ErrorNote({
  id,
  text,
  anchor,
}: {
  id: string
  text: string
  anchor: RefObject<HTMLElement | null>
}) {
  const element = useRef<HTMLParagraphElement>(null)
  useLayoutEffect(() => {
    const place = () => {
      if (anchor.current === null || element.current === null) return
      const { left, top, bottom } = anchor.current.getBoundingClientRect()
      const { offsetWidth, offsetHeight, style } = element.current
      const maxX = innerWidth - offsetWidth - NOTE_GAP_PX
      const x = Math.max(NOTE_GAP_PX, Math.min(left, maxX))
      const yIfAbove = top - offsetHeight - NOTE_GAP_PX
      const y = yIfAbove < 0 ? bottom + NOTE_GAP_PX : yIfAbove
      style.translate = `${Math.round(x)}px ${Math.round(y)}px`
    }
    place()
    const listeners = new AbortController()
    for (const type of ['scroll', 'resize'])
      addEventListener(type, place, { capture: true, signal: listeners.signal })
    return () => listeners.abort()
  })
  return createPortal(
    <p ref={element} id={id} className="inline-edit-note" role="alert">
      {text}
    </p>,
    document.body,
  )
}
