import { range } from 'd3-array'
import { ChevronDown, Ellipsis, Link2, Plus, TriangleAlert } from 'lucide-react'
import { type DragEvent, type KeyboardEvent, memo, useEffect, useRef, useState } from 'react'
import { findQuestionGap } from '#content/lessons/incomplete-questions.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { getStepLabel } from '#services/lesson-player/outline.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import {
  type Draft,
  getShownStep,
  insertImageStep,
  insertSteps,
  listSelectedIndexes,
  moveSteps,
  TITLE_INDEX,
} from '../model/edits.ts'
import type { EditorSession } from '../state/editor-session.ts'
import { createClusterStep } from '../state/moments.ts'
import { chooseImageFile } from './add-images.ts'
import { useEditor, useEditorState } from './editor-context.ts'
import { offerStepField } from './field-focus.ts'
import { StepThumbnail, ThumbnailProvider, TitleThumbnail } from './StepThumbnail.tsx'
import { listStepMenuItems, performAction, STEP_ACTIONS } from './step-actions.ts'
import './lesson-editor.css'

const CLUSTER_SIZES = [3, 5, 7]

/** The title slide is the first row of the list, so each step's row is one more than its index. */
const toRow = (index: number): number => index + 1
const toStepIndex = (row: number): number => row - 1

/** The lesson's thumbnails, which select, reorder, copy and delete steps, and the buttons that add some. */
export function StepList() {
  const session = useEditor()
  const draft = useEditorState((state) => state.draft as Draft)
  const { lesson, index: shownIndex } = draft
  const selected = listSelectedIndexes(draft)
  const list = useRef<HTMLOListElement>(null)
  // Set when a key press, cut or paste on a thumbnail changes the shown step. The new thumbnail may not exist until the
  // next render, so the effect below focuses it and clears the flag.
  const shouldMoveFocus = useRef(false)
  const [dropIndex, setDropIndex] = useState<number | null>(null)
  const shownId = lesson.steps[shownIndex]?.id
  // When another step is shown or the shown step is moved, scroll to its thumbnail.
  useEffect(() => {
    const button = list.current?.querySelectorAll<HTMLElement>('.step-thumbnail')[toRow(shownIndex)]
    const isStepOrTitleShown = shownId !== undefined || shownIndex === TITLE_INDEX
    if (isStepOrTitleShown) button?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    if (shouldMoveFocus.current) button?.focus()
    shouldMoveFocus.current = false
  }, [shownIndex, shownId])
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.target as Element).matches('.step-thumbnail')) return
    const wasHandled = handleThumbnailKey(session, draft, event)
    if (!wasHandled) return
    event.preventDefault()
    const after = session.state.getState().draft as Draft
    shouldMoveFocus.current = after.index !== shownIndex || getShownStep(after)?.id !== shownId
  }
  // Move the focus after a cut or paste too. Those happen in a clipboard event, which `onKeyDown` does not see.
  useEffect(
    () =>
      session.state.subscribe(({ draft }, before) => {
        const hasMoved = draft && before.draft && getShownStep(draft)?.id !== getShownStep(before.draft)?.id
        if (hasMoved && document.activeElement?.matches('.step-thumbnail')) shouldMoveFocus.current = true
      }),
    [session],
  )
  const onDragOver = (event: DragEvent) => {
    const item = (event.target as Element).closest('li')
    if (item === null || !event.dataTransfer.types.includes(DRAG_TYPE)) return
    event.preventDefault()
    const row = [...event.currentTarget.children].indexOf(item)
    // Dragging over the title slide counts as dragging over the first step.
    setDropIndex(Math.max(0, toStepIndex(row)))
  }
  const getDropSide = (index: number): StepItemProps['drop'] => {
    if (index !== dropIndex || selected.includes(index)) return undefined
    // The shown step is among the dragged ones. They land before the target when moving up, and after it otherwise.
    const isMovingUp = index < shownIndex
    return isMovingUp ? 'before' : 'after'
  }
  return (
    <nav className="editor-steps" aria-label={t('Slides')}>
      <ThumbnailProvider>
        <ol
          ref={list}
          data-checking={draft.selection && true}
          onKeyDown={onKeyDown}
          onDragOver={onDragOver}
          onDrop={() => dropIndex !== null && session.edit((draft) => moveSteps(draft, dropIndex))}
          onDragEnd={() => setDropIndex(null)}
        >
          <li>
            <TitleThumbnail {...lesson} />
            <ThumbnailButton
              session={session}
              index={TITLE_INDEX}
              label={t('Title slide')}
              isShown={shownIndex === TITLE_INDEX}
            />
          </li>
          {lesson.steps.map((step, i) => (
            <StepItem
              key={step.id}
              session={session}
              step={step}
              index={i}
              isShown={i === shownIndex}
              isChecked={draft.selection?.includes(i) ?? false}
              startsSection={step.section !== (lesson.steps[i - 1]?.section ?? '')}
              drop={getDropSide(i)}
            />
          ))}
        </ol>
      </ThumbnailProvider>
      <div className="editor-add">
        {/* `singleClick` ignores the second click of a double-click. */}
        <CommandButton command="editor.addText" singleClick>
          <Plus aria-hidden="true" /> {t('Text slide')}
        </CommandButton>
        <Button singleClick onClick={() => chooseImageFile(session, insertImageStep)}>
          <Plus aria-hidden="true" /> {t('Image')}
        </Button>
        <CommandButton command="dialog.includeSteps">
          <Plus aria-hidden="true" /> {t('From the course…')}
        </CommandButton>
        <NewClusterMenu session={session} />
      </div>
    </nav>
  )
}

function NewClusterMenu({ session }: { readonly session: EditorSession }) {
  const trigger = (
    <Button>
      <Plus aria-hidden="true" /> {t('New cluster')} <ChevronDown aria-hidden="true" />
    </Button>
  )
  const items: MenuItems = CLUSTER_SIZES.map((count) => ({
    kind: 'action',
    label: t('{count, plural, one {# server} other {# servers}}', { count }),
    onSelect() {
      if (session.edit((draft) => insertSteps(draft, [createClusterStep(count)]))) offerStepField('title')
    },
  }))
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}

/** Edits the selected steps or changes the selection, as in other slide editors. Returns false for any other key. */
function handleThumbnailKey(session: EditorSession, draft: Draft, event: KeyboardEvent): boolean {
  const { key, shiftKey, ctrlKey, metaKey } = event
  const { index, lesson } = draft
  const action = STEP_ACTIONS.find(({ matches }) => matches(event))
  const lastIndex = lesson.steps.length - 1
  const next = { ArrowUp: index - 1, ArrowDown: index + 1, Home: TITLE_INDEX, End: lastIndex }[key]
  if (action !== undefined) performAction(session, draft, action)
  else if (next !== undefined) session.select(next, shiftKey ? extendSelection(draft, next) : undefined)
  else if (key === 'a' && (ctrlKey || metaKey)) session.select(index, range(lesson.steps.length))
  else if (key === 'Escape' && draft.selection !== undefined) session.select(index)
  else return false
  return true
}

/** Returns the indexes that Shift selects: from the end of the selection opposite the shown step, through `to`. */
function extendSelection(draft: Draft, to: number): number[] {
  const selected = listSelectedIndexes(draft)
  const anchor = (draft.index === selected[0] ? selected.at(-1) : selected[0]) ?? 0
  return range(Math.min(anchor, to), Math.max(anchor, to) + 1)
}

/** Checks or unchecks a step. A Ctrl-click extends the selection, so unlike a checkbox, it checks the shown step too. */
function toggleChecked(session: EditorSession, index: number, by: 'checkbox' | 'click'): void {
  const draft = session.state.getState().draft as Draft
  const checked = by === 'click' ? listSelectedIndexes(draft) : (draft.selection ?? [])
  const others = checked.filter((other) => other !== index)
  if (checked.includes(index)) session.select(draft.index, others.length > 0 ? others : undefined)
  else session.select(index, [...others, index])
}

const DRAG_TYPE = 'application/x-whitewater-step'

interface StepItemProps {
  readonly session: EditorSession
  readonly step: LessonStep
  readonly index: number
  /** Whether the editor shows this step. Others can be selected with it. */
  readonly isShown: boolean
  readonly isChecked: boolean
  readonly startsSection: boolean
  /** On which side of this step the dragged one would land. */
  readonly drop: 'before' | 'after' | undefined
}

const StepItem = memo(function StepItem({
  session,
  step,
  index,
  isShown,
  isChecked,
  startsSection,
  drop,
}: StepItemProps) {
  const label = getStepLabel(step)
  const isIncomplete = findQuestionGap(step.question) !== null
  return (
    <li
      data-drop={drop}
      data-selected={isChecked || undefined}
      data-starts-section={startsSection || undefined}
      draggable
      onDragStart={({ dataTransfer }) => {
        dataTransfer.setData(DRAG_TYPE, step.id)
        dataTransfer.effectAllowed = 'move'
        if (!isChecked && !isShown) session.select(index)
      }}
    >
      {startsSection && step.section !== '' && <p className="editor-section">{step.section}</p>}
      <span className="editor-step-number">
        <label className="editor-step-check">
          <input
            type="checkbox"
            aria-label={t('Select slide {number}', { number: index + 1 })}
            tabIndex={-1}
            checked={isChecked}
            onChange={({ currentTarget }) => {
              toggleChecked(session, index, 'checkbox')
              currentTarget.closest('li')?.querySelector<HTMLElement>('.step-thumbnail')?.focus()
            }}
          />
        </label>
        <span aria-hidden="true">{index + 1}</span>
        {step.origin && <Link2 role="img" aria-label={t('Included from the course')} />}
        {(isIncomplete || step.needsReview) && (
          <TriangleAlert
            className="needs-review"
            role="img"
            aria-label={isIncomplete ? t('Incomplete question') : t('Needs review')}
          />
        )}
      </span>
      <StepThumbnail step={step} />
      <ThumbnailButton session={session} index={index} label={`${index + 1}. ${label}`} isShown={isShown} />
      {isShown && <StepMenu session={session} />}
    </li>
  )
})

interface ThumbnailButtonProps extends Pick<StepItemProps, 'session' | 'index' | 'isShown'> {
  readonly label: string
}

/** An invisible button over a thumbnail. A click selects the slide, Shift selects a range, and Ctrl or ⌘ toggles. */
function ThumbnailButton({ session, index, label, isShown }: ThumbnailButtonProps) {
  return (
    <button
      type="button"
      className="step-thumbnail"
      aria-label={label}
      aria-current={isShown ? 'step' : undefined}
      tabIndex={isShown ? 0 : -1}
      onClick={({ currentTarget, shiftKey, ctrlKey, metaKey }) => {
        // Safari does not focus a button on a click.
        currentTarget.focus()
        if (shiftKey) session.select(index, extendSelection(session.state.getState().draft as Draft, index))
        else if (ctrlKey || metaKey) toggleChecked(session, index, 'click')
        else session.select(index)
      }}
    />
  )
}

function StepMenu({ session }: { readonly session: EditorSession }) {
  const draft = useEditorState((state) => state.draft as Draft)
  const trigger = (
    <Button small className="editor-step-menu" label={t('Move, duplicate or delete this slide')}>
      <Ellipsis aria-hidden="true" />
    </Button>
  )
  return <DropdownMenu trigger={trigger} items={listStepMenuItems(session, draft)} />
}
