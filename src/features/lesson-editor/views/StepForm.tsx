import { dequal } from 'dequal'
import { X } from 'lucide-react'
import { useDeferredValue, useId } from 'react'
import { isTextStep, type LessonStep } from '#content/lessons/lesson.ts'
import { splitOffTitle } from '#content/narration/split-off-title.ts'
import type { NodeId } from '#core/base/ids.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import {
  type HighlightTarget,
  isFigureId,
  MAX_STEP_NOTES_LENGTH,
  type PictureId,
} from '#core/scenario/step.ts'
import { Button } from '#ui/components/Button.tsx'
import { findCloseUp } from '#ui/pictures/close-up/use-close-up.ts'
import {
  type Draft,
  getShownStep,
  listSelectedIndexes,
  needsRun,
  toggleHighlight,
  updateStep,
} from '../model/edits.ts'
import { checkStep, describeReview } from '../state/problems.ts'
import { chooseImageFile } from './add-images.ts'
import { useEditor, useEditorState } from './editor-context.ts'
import { focusForm } from './field-focus.ts'
import { ImageField } from './ImageField.tsx'
import { ListField } from './ListField.tsx'
import { QuestionFields } from './QuestionFields.tsx'
import { listStepMenuItems } from './step-actions.ts'
import { TextField } from './TextField.tsx'
import { TitleForm } from './TitleForm.tsx'
import './lesson-editor.css'

const MAX_TITLE_LENGTH = 200

/** The form for what is selected: the title slide, one step or several. The Markdown can express more. */
export function StepForm() {
  const draft = useEditorState((state) => state.draft)
  if (draft === null) return null
  const hasSeveralSelected = listSelectedIndexes(draft).length > 1
  if (hasSeveralSelected) return <SelectionForm draft={draft} />
  const step = getShownStep(draft)
  return step === undefined ? <TitleForm lesson={draft.lesson} /> : <StepFields key={step.id} step={step} />
}

/** With several steps selected, the form has only the buttons that act on all of them. */
function SelectionForm({ draft }: { readonly draft: Draft }) {
  const session = useEditor()
  return (
    <section className="editor-form editor-selection" aria-label={t('Selected slides')}>
      <p role="status">
        {t('{count, plural, one {# slide is} other {# slides are}} selected.', {
          count: listSelectedIndexes(draft).length,
        })}
      </p>
      {listStepMenuItems(session, draft).map(({ label, hotkey, disabled, onSelect }) => (
        <Button key={label} hotkey={hotkey} disabled={disabled} onClick={onSelect}>
          {label}
        </Button>
      ))}
    </section>
  )
}

/** The fields of a step. Whatever else the Markdown says about it is kept. */
function StepFields({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  // Passing the field's name to `edit` makes successive keystrokes in that field a single undo.
  const createChangeHandler = (name: 'title' | 'text' | 'notes') => (value: string) =>
    session.edit((draft) => updateStep(draft, { [name]: value }), name)
  const isText = isTextStep(step)
  // Without a title, the first sentence of the text heads the slide, except on a text slide or one with a question.
  const defaultTitle = isText || step.question !== null ? undefined : splitOffTitle(step.text)[0]
  return (
    <section className="editor-form" aria-label={t('Selected slide')} tabIndex={-1}>
      <Warnings step={step} />
      <TextField
        label={t('Title')}
        name="step-title"
        // The title is one line of text, which may wrap.
        isLine
        rows={2}
        maxLength={MAX_TITLE_LENGTH}
        placeholder={defaultTitle}
        value={step.title}
        onChange={createChangeHandler('title')}
      />
      {step.question !== null && !isText && step.title !== '' && (
        <p className="editor-hint">
          {step.origin
            ? t('On the slide, the question takes the title’s place.')
            : step.question.kind === 'choice'
              ? t(
                  'On the slide, the question takes the title’s place. The first sentence of the correct option’s feedback heads the answer.',
                )
              : t(
                  'On the slide, the question takes the title’s place. The first sentence of the explanation heads the answer.',
                )}
        </p>
      )}
      {step.experiment === undefined && (
        <>
          {isText ? (
            <ListField
              value={step.text}
              startsAsList={step.image === undefined}
              onChange={createChangeHandler('text')}
            />
          ) : (
            <TextField
              label={t('Text')}
              name="step-text"
              rows={3}
              value={step.text}
              onChange={createChangeHandler('text')}
            />
          )}
          {isText ? <ImageField image={step.image} /> : <PictureField step={step} />}
          {!isText && <SubjectField step={step} />}
          <QuestionFields step={step} />
        </>
      )}
      <TextField
        label={t('Speaker notes')}
        rows={3}
        maxLength={MAX_STEP_NOTES_LENGTH}
        value={step.notes}
        onChange={createChangeHandler('notes')}
      />
      {step.origin && (
        <p className="editor-hint">
          {t(
            'This slide is included from “{title}”. What you leave unchanged stays up to date and translated.',
            {
              title: step.origin.title,
            },
          )}
        </p>
      )}
    </section>
  )
}

/**
 * Asks the author to check the step if an edit has changed its run before its moment, or moved a written answer.
 * Also lists the problems that simulating the step finds.
 */
function Warnings({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  return (
    <>
      {step.needsReview && (
        <div className="notice editor-notice">
          <p>{describeReview(step)}</p>
          <Button
            small
            onClick={({ currentTarget }) => {
              focusForm(currentTarget)
              session.edit((draft) => updateStep(draft, { needsReview: false }))
            }}
          >
            {t('It fits')}
          </Button>
        </div>
      )}
      {checkStep(useDeferredValue(step)).map(({ sentence }) => (
        <div key={sentence} className="notice editor-notice">
          <p>{sentence}</p>
          <Button small onClick={() => session.showView('markdown')}>
            {t('Go to the line')}
          </Button>
        </div>
      ))}
    </>
  )
}

/** An entry in the list of pictures that a step can show. */
interface PictureOption {
  readonly label: string
  /** The diagrams to show. An empty list shows the default, which is the ring. */
  readonly shows: readonly PictureId[]
  /** Set if the ring is hidden, so that the logs fill the picture. */
  readonly omitsRing?: true
}

const PICTURES: readonly PictureOption[] = [
  { label: t('The cluster'), shows: [] },
  { label: t('The cluster and the logs'), shows: ['ring', 'logs'] },
  { label: t('Mainly the logs'), shows: ['logs'] },
  { label: t('Only the logs'), shows: ['logs'], omitsRing: true },
  { label: t('The logs with their variables'), shows: ['variables'] },
  { label: t('A message, field by field'), shows: ['message'] },
  { label: t('Disk and memory'), shows: ['storage'] },
  { label: t('The clients’ commands'), shows: ['history'] },
  { label: t('Logs and state machines (Figure 1)'), shows: ['state-machines'] },
  { label: t('Roles (Figure 4)'), shows: ['roles'] },
  { label: t('Terms (Figure 5)'), shows: ['terms'] },
  { label: t('Roles and terms'), shows: ['roles', 'terms'] },
  { label: t('Joint consensus (Figure 11)'), shows: ['joint-consensus'] },
]

function PictureField({ step: { shows, omits = [], question } }: { readonly step: LessonStep }) {
  const session = useEditor()
  const id = useId()
  const chosenIndex = PICTURES.findIndex(
    (picture) => dequal(picture.shows, shows) && (picture.omitsRing ?? false) === omits.includes('ring'),
  )
  // The Markdown can ask for a combination that is not in the list.
  const isUnlisted = chosenIndex === -1
  const choose = (picture: PictureOption | undefined) => {
    if (picture === undefined) return
    const otherOmissions = omits.filter((detail) => detail !== 'ring')
    session.edit((draft) =>
      updateStep(draft, {
        shows: picture.shows,
        omits: picture.omitsRing ? [...otherOmissions, 'ring'] : otherOmissions,
      }),
    )
  }
  // An image replaces the cluster, so it is not offered if the step's question is about the cluster.
  const canUseImage = !needsRun(question)
  // A "Be the server" question determines its own picture, so there is nothing to choose.
  if (question?.kind === 'decide') return null
  return (
    <div className="editor-field">
      <label htmlFor={id}>{t('Picture')}</label>
      <select
        id={id}
        className="field"
        value={chosenIndex}
        onChange={({ target }) => choose(PICTURES[Number(target.value)])}
      >
        {isUnlisted && <option value={chosenIndex}>{t('A special picture')}</option>}
        {PICTURES.map(({ label }, i) => (
          <option key={label} value={i}>
            {label}
          </option>
        ))}
      </select>
      {canUseImage && (
        <Button
          small
          variant="quiet"
          className="editor-field-action"
          onClick={() => chooseImageFile(session)}
        >
          {t('Use an image…')}
        </Button>
      )}
    </div>
  )
}

/** Lists what the step highlights. A click removes one. */
function SubjectField({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  // Leave out the targets that have a name, such as a server's variable. They can only be edited in the Markdown.
  const targets = step.targets.filter((target) => !('name' in target))
  // The ring and the paper's figures respond to clicks, but other close-ups do not.
  const isClickable = findCloseUp(step) === undefined || step.shows.some(isFigureId)
  return (
    <fieldset className="editor-field">
      <legend>{t('Subject')}</legend>
      <div className="editor-subject">
        {targets.length === 0 && (
          <span>
            {isClickable ? t('Select a part of the picture to highlight it.') : t('The whole picture')}
          </span>
        )}
        {targets.map((target) => (
          <Button
            key={JSON.stringify(target)}
            small
            // A double-click must not remove two targets.
            singleClick
            aria-label={t('Remove “{title}”', { title: describeTarget(target) })}
            onClick={({ currentTarget }) => {
              focusForm(currentTarget)
              session.edit((draft) => toggleHighlight(draft, target))
            }}
          >
            {describeTarget(target)} <X aria-hidden="true" />
          </Button>
        ))}
      </div>
    </fieldset>
  )
}

function describeTarget(target: HighlightTarget): string {
  switch (target.kind) {
    case 'server':
      return formatNodeName(target.server)
    case 'entry':
      return target.server === null
        ? t('entry {index}', { index: target.index })
        : t('entry {index} on {server}', { index: target.index, server: formatNodeName(target.server) })
    case 'link':
      return `${formatNodeName(target.from)} – ${formatNodeName(target.to)}`
    case 'message':
      return `${formatNodeName(target.message.from as NodeId)} → ${formatNodeName(target.message.to as NodeId)}`
    default:
      return target.name
  }
}
