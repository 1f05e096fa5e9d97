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
      onInputCapture={(event) => {
        removeSurplusMarker(event.currentTarget, displayedText)
        normalizeTypedLists(event)
      }}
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
  field.setRangeText('', start, start + surplus[0].length, 'preserve')
}

/** Captures a list item's indentation, its number if it has one, and its text. */
const LIST_ITEM = /^( *)(?:[-*]|(\d+)\.) (.*)$/

/** Gives the lists in a field the markers that the slide shows and the lesson saves. */
export function normalizeTypedLists({ currentTarget: field }: { currentTarget: HTMLTextAreaElement }): void {
  const { value, selectionEnd } = field
  const normalized = normalizeLists(value)
  if (normalized === value) return
  const cursor = normalizeLists(value.slice(0, selectionEnd)).length
  // Assigning to `value` would keep React from calling `onChange`.
  field.setRangeText(normalized, 0, value.length)
  field.setSelectionRange(cursor, cursor)
}

/** A list has either bullets or numbers from 1, and its nested items have bullets. A blank line separates the two kinds. */
function normalizeLists(text: string): string {
  let openFence: string | undefined
  /** The number of the list's latest item, 0 for a bullet, or `null` outside a list. */
  let count: number | null = null
  const lines = text.split('\n').map((line, i, typed) => {
    if (openFence === undefined) openFence = /^ *(`{3,})/.exec(line)?.[1]
    else if (line.trim().startsWith(openFence)) openFence = undefined
    const item = openFence === undefined ? LIST_ITEM.exec(line) : null
    if (item === null) {
      if (line.trim() !== '') count = null
      return line
    }
    const [, indent, number, rest] = item
    const followsItem = count !== null && typed[i - 1]?.trim() !== ''
    if (followsItem && line.startsWith('  ')) return `${indent}- ${rest}`
    const changesKind = followsItem && (count === 0) !== (number === undefined)
    count = number === undefined ? 0 : (count ?? 0) + 1
    return `${changesKind ? '\n' : ''}${indent}${count === 0 ? '-' : `${count}.`} ${rest}`
  })
  return lines.join('\n')
}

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
