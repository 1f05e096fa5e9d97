import { type KeyboardEvent, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { diffText } from '#services/lessons/lesson-repository.ts'
import { TextField } from './TextField.tsx'

interface Props {
  readonly value: string
  /** Whether the empty field offers a bullet when it gets the focus. An image's caption does not. */
  readonly startsAsList: boolean
  readonly onChange: (text: string) => void
}

/**
 * The field for the text of a slide without a cluster. As in other slide editors, the text starts as a bulleted list
 * (in Markdown), and Enter adds the next item. The first bullet is not saved until the user types.
 */
export function ListField({ value, startsAsList, onChange }: Props) {
  const [offersBullet, setOffersBullet] = useState(false)
  const displayedText = value === '' && offersBullet ? '- ' : value
  return (
    <TextField
      label={t('Text')}
      name="step-text"
      rows={startsAsList ? 8 : 3}
      placeholder={
        startsAsList ? t('Write one point per line.') : t('A caption, or points to show beside the image')
      }
      value={displayedText}
      onChange={(text) => {
        setOffersBullet(false)
        onChange(text)
      }}
      onFocus={() => setOffersBullet(startsAsList)}
      onBlur={() => setOffersBullet(false)}
      onKeyDown={continueList}
      onInputCapture={({ currentTarget }) => removeSurplusMarker(currentTarget, displayedText)}
    />
  )
}

/** Matches a list marker before another one, a table or code. */
const SURPLUS_MARKER = /(?<=^ *)(?:[-*]|\d+\.) (?=[-*] |\d+\. |\||```)/

/**
 * Removes the marker that the field supplied if the user types or pastes their own after it, so that `- 1. Vote`
 * becomes `1. Vote`.
 * @param before The field's text before this input.
 */
function removeSurplusMarker(field: HTMLTextAreaElement, before: string): void {
  const { value } = field
  const changeStart = diffText(before, value).start
  const lineStart = value.slice(0, changeStart).lastIndexOf('\n') + 1
  const fenceCount = value.slice(0, lineStart).match(/^ *```/gm)?.length ?? 0
  const isInCode = fenceCount % 2 === 1
  const surplus = SURPLUS_MARKER.exec(value.slice(lineStart))
  const wasAlreadyThere = SURPLUS_MARKER.test(before.slice(lineStart))
  if (surplus === null || isInCode || wasAlreadyThere) return
  const start = lineStart + surplus.index
  const end = start + surplus[0].length
  const wasPastedToo = changeStart < end
  if (!wasPastedToo) field.setRangeText('', start, end, 'preserve')
}

/** Captures a list item's indentation, its number if it has one, and its text. */
const LIST_ITEM = /^( *)(?:[-*]|(\d+)\.) (.*)$/

/** At the end of a list item, Enter starts the next one. In an empty item, it ends the list. */
function continueList(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) return
  const field = event.currentTarget
  const { value, selectionStart: cursor } = field
  const lineStart = value.lastIndexOf('\n', cursor - 1) + 1
  const item = LIST_ITEM.exec(value.slice(lineStart, cursor))
  if (item === null) return
  event.preventDefault()
  const [, indent, number, text] = item
  const marker = number === undefined ? '-' : `${Number(number) + 1}.`
  if (text === '') field.setRangeText('\n', lineStart, field.selectionEnd, 'end')
  else field.setRangeText(`\n${indent}${marker} `, cursor, field.selectionEnd, 'end')
  // `setRangeText` fires no event, so send one to make React call `onChange`.
  field.dispatchEvent(new Event('input', { bubbles: true }))
}
