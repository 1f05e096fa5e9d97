import type { RefObject } from 'react'
import { findIncompleteQuestion } from '#content/lessons/incomplete-questions.ts'
import { BLANK_STEP } from '#content/lessons/lesson.ts'
import { describeLessonMistake } from '#content/user-lessons/read-lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { BUILT_IN_UI_COMMANDS } from '#services/commands/core-commands.ts'
import { notePresentedFromEditor } from '#services/lessons/return-to-editor.ts'
import { downloadLesson } from '#services/lessons/saved-lessons.ts'
import { navigate } from '#services/routing/navigation.ts'
import { homeworkUrlFragment, lessonUrlFragment } from '#services/routing/routes.ts'
import {
  openDialog,
  setToast,
  showToast,
  startPresenting,
  type ToastMessage,
} from '#services/ui-state/ui-store.ts'
import {
  controlOwnsKey,
  isKeyEventInsideElement,
  useKeyboardCommands,
} from '#ui/components/keyboard/use-keyboard-commands.ts'
import { getShownStep, insertMoment, insertSteps } from '../model/edits.ts'
import type { EditorSession } from '../state/editor-session.ts'
import { captureMoment } from '../state/moments.ts'
import { copySelectedSteps, pasteFromClipboard } from '../state/step-clipboard.ts'
import { useEditor, useEditorState } from './editor-context.ts'
import { focusQuestionField, focusStepField, offerStepField } from './field-focus.ts'

/** The commands that need the simulator's debugger, which the editor does not have. */
const DEBUGGER_COMMANDS = ['time.why', 'time.goTo', 'time.clearBreakpoints']

/**
 * The simulator's commands that work while the slide shows a cluster: playback (`time.*`), acting on the cluster
 * (`tool.*`, `cluster.*`), and `page.cancel`, which exits a tool or clears the selection.
 */
const CLUSTER_COMMANDS = BUILT_IN_UI_COMMANDS.map(({ id }) => id).filter(
  (id) => /^(time|tool|cluster)\.|^page\.cancel/.test(id) && !DEBUGGER_COMMANDS.includes(id),
)

/**
 * Whether the focused control handles a key press, so that it is not a shortcut. Undo, Redo and Save are always
 * shortcuts, because they apply to the whole lesson even in a text field.
 */
function focusOwnsKey(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey } = event
  if (ctrlKey || metaKey) return !/^[zys]$/i.test(key) && controlOwnsKey(event)
  // Away from the cluster, a letter or digit was probably meant for a field, and must not crash a server.
  const isTyping = key.length === 1 && isKeyEventInsideElement(event, '.editor-header, .editor-steps')
  return isTyping || isKeyEventInsideElement(event, '.editor-form') || controlOwnsKey(event)
}

/**
 * Implements the lesson editor's commands, which its buttons, keyboard shortcuts and the command palette then run.
 * @param cursorLine Holds the 1-based line of the cursor in the Markdown view.
 */
export function useEditorCommands(cursorLine: RefObject<number | undefined>): void {
  const session = useEditor()
  const isMarkdown = useEditorState(({ view }) => view === 'markdown')
  const isEditable = useEditorState(({ parseError }) => parseError === null) && !isMarkdown
  const hasCluster =
    useEditorState(({ draft }) => draft !== null && getShownStep(draft)?.scene != null) && isEditable
  const ifValid = (action: () => void) => () => {
    const mistake = session.read()
    if (mistake === null) action()
    else showToast(joinSentences(t('Correct the mistake first.'), describeLessonMistake(mistake)), 'bad')
  }
  useKeyboardCommands({
    // The simulator's default shortcuts that stay on. The `bindings` below work regardless.
    only: hasCluster ? CLUSTER_COMMANDS : [],
    focusOwnsKey,
    bindings: [
      { id: 'page.undo', run: () => session.undoOrRedo('undo') },
      { id: 'page.redo', run: () => session.undoOrRedo('redo') },
      { id: 'editor.addMoment', enabled: () => hasCluster, run: (run) => addMoment(session, run) },
      { id: 'editor.addText', enabled: () => isEditable, run: () => addText(session) },
      { id: 'editor.cut', enabled: () => isEditable, run: () => copySelectedSteps(session, 'cut') },
      { id: 'editor.copy', enabled: () => isEditable, run: () => copySelectedSteps(session, 'copy') },
      { id: 'editor.paste', enabled: () => isEditable, run: () => void pasteFromClipboard(session) },
      { id: 'dialog.includeSteps', enabled: () => isEditable, run: () => openDialog('includeSteps') },
      {
        id: 'editor.markdown',
        run: () =>
          isMarkdown ? session.showView('slides', cursorLine.current) : session.showView('markdown'),
      },
      {
        id: 'editor.saveFile',
        keys: ['Control+s'],
        run: () => {
          session.read()
          void downloadLesson(session.state.getState().text)
        },
      },
      { id: 'editor.assign', run: ifValid(() => assign(session)) },
      { id: 'dialog.shareLesson', run: () => share(session) },
      // Remove the usual shortcut for presenting, so that a stray key press cannot leave the editor.
      { id: 'presentation.toggle', keys: [], run: ifValid(() => presentIfComplete(session)) },
    ],
  })
}

/** Pauses, and adds a step that shows the cluster as it is at the playhead. */
function addMoment(session: EditorSession, run: Run): void {
  pausePlayback(run)
  run.withSettledFrame(() => {
    const isAdded = session.edit((draft) => {
      const scene = getShownStep(draft)?.scene ?? null
      if (scene === null) return draft
      return insertMoment(draft, captureMoment(run, scene), (step) => run.player.compareTo(step) < 0)
    })
    if (isAdded) offerStepField('title')
  })
}

function addText(session: EditorSession): void {
  session.edit((draft) => insertSteps(draft, [BLANK_STEP]))
  focusStepField('title')
}

function assign(session: EditorSession): void {
  if (!showIncompleteQuestion(session)) navigate(homeworkUrlFragment(session.save()))
}

/** A lesson with a mistake gets the dialog too, which then offers only to save it as a file. */
function share(session: EditorSession): void {
  if (session.read() !== null || !showIncompleteQuestion(session)) openDialog('shareLesson')
}

/** An author may want to try out a lesson that is not finished. */
function presentIfComplete(session: EditorSession): void {
  const index = session.state.getState().draft?.index ?? 0
  const run = () => {
    session.select(index)
    present(session)
  }
  if (!showIncompleteQuestion(session, { label: t('Present anyway'), run })) present(session)
}

/** If a question is incomplete, says so and puts the cursor where something is missing. Returns whether one is. */
function showIncompleteQuestion(session: EditorSession, action: ToastMessage['action'] = null): boolean {
  const { draft } = session.state.getState()
  const incomplete = draft && findIncompleteQuestion(draft.lesson)
  if (!incomplete) return false
  session.showView('slides')
  session.select(incomplete.stepIndex)
  focusQuestionField(incomplete.option)
  session.showToastUntilEdit(incomplete.message, action)
  return true
}

/** Presents the lesson from the selected step. */
function present(session: EditorSession): void {
  const id = session.save()
  setToast(null)
  notePresentedFromEditor(id)
  startPresenting()
  // The title slide has the index −1 and no address of its own. It covers step 1 when a presentation opens there.
  const stepIndex = Math.max(0, session.state.getState().draft?.index ?? 0)
  // The lesson borrows the editor's history entry, and hands it back when the presentation ends.
  navigate(lessonUrlFragment(id, stepIndex + 1), { replace: true })
}
