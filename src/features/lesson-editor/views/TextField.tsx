import { type ComponentProps, type CSSProperties, useId, useState } from 'react'
import { formatTextBlock, parseTextBlocks } from '#content/narration/text-blocks.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_STEP_TEXT_LENGTH } from '#core/scenario/step.ts'
import { sanitizeMultilineInput } from '#services/persistence/names.ts'

interface Props extends Omit<ComponentProps<'textarea'>, 'onChange' | 'value'> {
  readonly label: string
  /** Whether only screen readers get the label. */
  readonly hidesLabel?: boolean
  /** Whether the text is one line, which may wrap. */
  readonly isLine?: boolean
  readonly value: string
  readonly onChange: (value: string) => void
}

/** Moves the focus to a field of the selected slide, once that has been rendered. */
export const focusStepField = (name: 'title' | 'text' | 'description' | 'author' | 'course' | 'alt'): void =>
  void requestAnimationFrame(() => document.getElementsByName(`step-${name}`)[0]?.focus())

/** Says why a field has refused what was typed or pasted. */
export const describeExcessLength = (length: number, limit: number): string =>
  t(
    'That was not added, because the text would have {length, number} characters. The limit is {limit, number}.',
    { length, limit },
  )

/** A labeled field for a step's text. It refuses what a lesson cannot hold, and says so, instead of cutting it. */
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
    // Saving pads the cells of a table, and closes an open block of code.
    const saved = parseTextBlocks(text).map((block) => formatTextBlock(block))
    const length = Math.max(text.length, saved.join('\n\n').length)
    // A text that was written in the Markdown may already be longer, and can always be shortened.
    const fits = length <= maxLength || (props.value.length > maxLength && text.length < props.value.length)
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
        onKeyDown={(event) =>
          isLine && event.key === 'Enter' && !event.nativeEvent.isComposing && event.preventDefault()
        }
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

const CODE = /```.*?(?:```|$)|`[^`]*`/gs
/** Matches TeX, an HTML tag, and the Markdown for an image, a heading or struck-out text. */
const UNSUPPORTED_MARKUP = /\$[^\s$](?:[^$\n]*[^\s$])?\$|\\[([]|<\/?[a-z][^<>]*>|!\[|^#{1,6} |~~/im

const hasUnsupportedMarkup = (text: string): boolean => UNSUPPORTED_MARKUP.test(text.replace(CODE, ''))
