import { type ComponentProps, type CSSProperties, useId } from 'react'
import { formatTextBlock, parseTextBlocks } from '#content/narration/text-blocks.ts'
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

/** A labeled field for a step's text. It reports only what a lesson can hold. */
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
  const change = (typed: string) => {
    const text = sanitizeMultilineInput(isLine ? typed.replaceAll('\n', ' ') : typed, maxLength)
    // Saving pads the cells of a table, and closes an open block of code.
    const saved = parseTextBlocks(text).map((block) => formatTextBlock(block))
    if (saved.join('\n\n').length <= maxLength) onChange(text)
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
        maxLength={maxLength}
        onKeyDown={(event) =>
          isLine && event.key === 'Enter' && !event.nativeEvent.isComposing && event.preventDefault()
        }
        onChange={({ target }) => change(target.value)}
        {...props}
      />
    </div>
  )
}
