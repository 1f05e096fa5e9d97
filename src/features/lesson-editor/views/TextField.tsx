import { type ComponentProps, type CSSProperties, useId, useState } from 'react'
import { formatTextBlock, parseTextBlocks } from '#content/narration/text-blocks.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_STEP_TEXT_LENGTH } from '#core/scenario/step.ts'
import { sanitizeMultilineInput } from '#services/persistence/names.ts'
import './lesson-editor.css'

interface Props extends Omit<ComponentProps<'textarea'>, 'onChange' | 'value'> {
  readonly label: string
  /** Whether only screen readers get the label. */
  readonly hidesLabel?: boolean
  /** Whether the text is one line, which may wrap. */
  readonly isLine?: boolean
  readonly value: string
  readonly onChange: (value: string) => void
}

/** Says why a field has refused what was typed or pasted. */
export const describeExcessLength = (length: number, limit: number): string =>
  t(
    'That was not added, because the text would have {length, number} characters. The limit is {limit, number}.',
    { length, limit },
  )

/**
 * A labeled text area. If an input would make the text too long, it is refused with a message instead of cut off.
 * Unsupported markup gets a warning.
 */
export function TextField({
  label,
  hidesLabel = false,
  isLine = false,
  rows = 1,
  maxLength = MAX_STEP_TEXT_LENGTH,
  onChange,
  ...props
}: Props) {
  const id = useId()
  const [refusal, setRefusal] = useState('')
  const change = (typed: string) => {
    const text = sanitizeMultilineInput(isLine ? typed.replaceAll('\n', ' ') : typed, Infinity)
    // Measure the text as it will be saved too: saving pads the cells of a table, and closes an open block of code.
    const savedBlocks = parseTextBlocks(text).map((block) => formatTextBlock(block))
    const length = Math.max(text.length, savedBlocks.join('\n\n').length)
    // A text that was written in the Markdown may already be over the limit, and can always be shortened.
    const isShorteningLongText = props.value.length > maxLength && text.length < props.value.length
    const fits = length <= maxLength || isShorteningLongText
    setRefusal(fits ? '' : describeExcessLength(length, maxLength))
    if (fits) onChange(text)
  }
  return (
    <div className="editor-field">
      <label htmlFor={id} className={hidesLabel ? 'visually-hidden' : undefined}>
        {label}
      </label>
      <textarea
        id={id}
        className="field"
        rows={rows}
        style={{ '--rows': rows } as CSSProperties}
        data-table={parseTextBlocks(props.value).some(({ kind }) => kind === 'table') || undefined}
        onKeyDown={(event) => {
          if (isLine && event.key === 'Enter' && !event.nativeEvent.isComposing) event.preventDefault()
        }}
        onChange={({ target }) => change(target.value)}
        {...props}
      />
      <p className="editor-field-note" role="status" data-refused={refusal !== '' || undefined}>
        {refusal || (hasUnsupportedMarkup(props.value) ? SUPPORTED_MARKUP_HINT : '')}
      </p>
    </div>
  )
}

const SUPPORTED_MARKUP_HINT = t(
  'Formulas, HTML and other markup are shown as typed. You can use **bold**, *italics*, `code`, links, lists and tables. Add a formula as an image.',
)

/** Matches a fenced block of code, even an unclosed one, or inline code. Markup is allowed in both. */
const CODE = /```.*?(?:```|$)|`[^`]*`/gs
/** Matches TeX, an HTML tag, and the Markdown for an image, a heading or struck-out text. */
const UNSUPPORTED_MARKUP = /\$[^\s$](?:[^$\n]*[^\s$])?\$|\\[([]|<\/?[a-z][^<>]*>|!\[|^#{1,6} |~~/im

const hasUnsupportedMarkup = (text: string): boolean => UNSUPPORTED_MARKUP.test(text.replace(CODE, ''))
