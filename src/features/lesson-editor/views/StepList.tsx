import { ChevronDown, Ellipsis, Link2, Plus, TriangleAlert } from 'lucide-react'
import { type DragEvent, type KeyboardEvent, memo, useEffect, useRef, useState } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { formatShortcut } from '#services/commands/keys.ts'
import { getStepLabel } from '#services/lesson-player/outline.ts'
import { Button, KeyHint } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { DropdownMenu, Menu } from '#ui/components/DropdownMenu.tsx'
import { type Draft, deleteStep, duplicateStep, insertSteps, moveStep } from '../model/edits.ts'
import type { EditorSession } from '../state/editor-session.ts'
import { createClusterStep } from '../state/moments.ts'
import { useEditor, useEditorState } from './editor-context.ts'
import { StepThumbnail, ThumbnailProvider } from './StepThumbnail.tsx'

interface StepAction {
  readonly label: string
  /** The key that performs it on a thumbnail. */
  readonly hint: string
  readonly matches: (event: KeyboardEvent) => boolean
  /** Returns the same draft if there is nothing to do. */
  readonly apply: (draft: Draft) => Draft
}

const STEP_ACTIONS: readonly StepAction[] = [
  {
    label: t('Move up'),
    hint: 'Shift+↑',
    matches: ({ key, shiftKey, altKey, ctrlKey, metaKey }) =>
      key === 'ArrowUp' && (shiftKey || altKey || ctrlKey || metaKey),
    apply: (draft) => moveStep(draft, draft.index - 1),
  },
  {
    label: t('Move down'),
    hint: 'Shift+↓',
    matches: ({ key, shiftKey, altKey, ctrlKey, metaKey }) =>
      key === 'ArrowDown' && (shiftKey || altKey || ctrlKey || metaKey),
    apply: (draft) => moveStep(draft, draft.index + 1),
  },
  {
    label: t('Duplicate'),
    hint: formatShortcut('Control+d'),
    matches: ({ key, ctrlKey, metaKey }) => key === 'd' && (ctrlKey || metaKey),
    apply: duplicateStep,
  },
  {
    label: t('Delete'),
    hint: 'Delete',
    matches: ({ key }) => key === 'Delete' || key === 'Backspace',
    apply: deleteStep,
  },
]

const CLUSTER_SIZES = [3, 5, 7]
const NO_STEPS: readonly LessonStep[] = []

/** The lesson's thumbnails, which select, reorder, duplicate and delete steps, and the buttons that add some. */
export function StepList() {
  const session = useEditor()
  const steps = useEditorState(({ draft }) => draft?.lesson.steps ?? NO_STEPS)
  const selected = useEditorState(({ draft }) => draft?.index ?? 0)
  const selectedId = steps[selected]?.id
  const list = useRef<HTMLOListElement>(null)
  const keepsFocus = useRef(false)
  const [dropIndex, setDropIndex] = useState<number | null>(null)
  useEffect(() => {
    const button = list.current?.children[selected]?.querySelector<HTMLElement>('.step-thumbnail')
    if (selectedId !== undefined) button?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    if (keepsFocus.current) button?.focus()
    keepsFocus.current = false
  }, [selected, selectedId])
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.target as Element).matches('.step-thumbnail')) return
    const action = STEP_ACTIONS.find(({ matches }) => matches(event))
    const last = steps.length - 1
    const next = { ArrowUp: selected - 1, ArrowDown: selected + 1, Home: 0, End: last }[event.key]
    if (action === undefined && next === undefined) return
    event.preventDefault()
    const before = session.state.getState().draft
    if (action) session.edit(action.apply)
    else if (next !== selected) session.select(next ?? selected)
    keepsFocus.current = session.state.getState().draft !== before
  }
  const onDragOver = (event: DragEvent) => {
    const item = (event.target as Element).closest('li')
    if (item === null || !event.dataTransfer.types.includes(DRAG_TYPE)) return
    event.preventDefault()
    setDropIndex([...event.currentTarget.children].indexOf(item))
  }
  return (
    <nav className="editor-steps" aria-label={t('Steps')}>
      <ThumbnailProvider>
        <ol
          ref={list}
          onKeyDown={onKeyDown}
          onDragOver={onDragOver}
          onDrop={() => dropIndex !== null && session.edit((draft) => moveStep(draft, dropIndex))}
          onDragEnd={() => setDropIndex(null)}
        >
          {steps.map((step, i) => (
            <StepItem
              key={step.id}
              session={session}
              step={step}
              index={i}
              isSelected={i === selected}
              startsSection={step.section !== (steps[i - 1]?.section ?? '')}
              drop={i !== dropIndex || i === selected ? undefined : i < selected ? 'before' : 'after'}
            />
          ))}
        </ol>
      </ThumbnailProvider>
      <div className="editor-add">
        <CommandButton command="editor.addText" singleClick>
          <Plus aria-hidden="true" /> {t('Text step')}
        </CommandButton>
        <CommandButton command="dialog.includeSteps">
          <Plus aria-hidden="true" /> {t('From the course…')}
        </CommandButton>
        <DropdownMenu
          side="top"
          trigger={
            <Button>
              <Plus aria-hidden="true" /> {t('New cluster')} <ChevronDown aria-hidden="true" />
            </Button>
          }
        >
          {CLUSTER_SIZES.map((count) => (
            <Menu.Item
              key={count}
              className="menu-item"
              onClick={() => session.edit((draft) => insertSteps(draft, [createClusterStep(count)]))}
            >
              {t('{count, plural, one {# server} other {# servers}}', { count })}
            </Menu.Item>
          ))}
        </DropdownMenu>
      </div>
    </nav>
  )
}

const DRAG_TYPE = 'application/x-whitewater-step'

interface StepItemProps {
  readonly session: EditorSession
  readonly step: LessonStep
  readonly index: number
  readonly isSelected: boolean
  readonly startsSection: boolean
  /** On which side of this step the dragged one would land. */
  readonly drop: 'before' | 'after' | undefined
}

const StepItem = memo(function StepItem({
  session,
  step,
  index,
  isSelected,
  startsSection,
  drop,
}: StepItemProps) {
  const label = getStepLabel(step)
  return (
    <li
      data-drop={drop}
      data-starts-section={startsSection || undefined}
      draggable
      onDragStart={({ dataTransfer }) => {
        dataTransfer.setData(DRAG_TYPE, step.id)
        dataTransfer.effectAllowed = 'move'
        session.select(index)
      }}
    >
      {startsSection && step.section !== '' && <p className="editor-section">{step.section}</p>}
      <span className="editor-step-number">
        <span aria-hidden="true">{index + 1}</span>
        {step.origin && <Link2 role="img" aria-label={t('Included from the course')} />}
        {step.needsReview && (
          <TriangleAlert className="needs-review" role="img" aria-label={t('Needs review')} />
        )}
      </span>
      <StepThumbnail step={step} />
      <button
        type="button"
        className="step-thumbnail"
        aria-label={`${index + 1}. ${label}`}
        aria-current={isSelected ? 'step' : undefined}
        tabIndex={isSelected ? 0 : -1}
        onClick={({ currentTarget }) => {
          // Safari does not focus a button on a click.
          currentTarget.focus()
          session.select(index)
        }}
      />
      {isSelected && <StepMenu session={session} />}
    </li>
  )
})

function StepMenu({ session }: { readonly session: EditorSession }) {
  const draft = useEditorState((state) => state.draft)
  const trigger = (
    <Button small className="editor-step-menu" label={t('Move, duplicate or delete this step')}>
      <Ellipsis aria-hidden="true" />
    </Button>
  )
  return (
    <DropdownMenu trigger={trigger}>
      {STEP_ACTIONS.map(({ label, hint, apply }) => (
        <Menu.Item
          key={label}
          className="menu-item"
          disabled={draft === null || apply(draft) === draft}
          onClick={() => session.edit(apply)}
        >
          {label} <KeyHint>{hint}</KeyHint>
        </Menu.Item>
      ))}
    </DropdownMenu>
  )
}
