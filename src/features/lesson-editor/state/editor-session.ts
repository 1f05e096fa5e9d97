// The state of the lesson editor. The document is the lesson's Markdown, and there are two views of it. The Markdown
// view edits the text directly. The slides view edits a `Draft`, and each change is written back to the text. Saving,
// undo and synchronization with other tabs work on the text alone.
//
// Checksums of the included steps are saved with the lesson, so that the editor can show a notice when an update of the
// app has changed them.

import { dequal } from 'dequal'
import { createStore } from 'zustand/vanilla'
import { type Lesson, type LessonStep, TITLE_SLIDE_FIELDS } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { NO_ORIGINAL, readOriginalText } from '#content/lessons/markdown/original-text.ts'
import { MAX_LESSON_STEPS } from '#content/lessons/markdown/parse-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import type { LessonMistake } from '#content/user-lessons/read-lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { takeImages } from '#services/lessons/images.ts'
import { describeIncludedChanges, hashIncludedSteps } from '#services/lessons/included-changes.ts'
import type { LessonText } from '#services/lessons/lesson-links.ts'
import {
  addLesson,
  findSavedLesson,
  savedLessonStore,
  undoOrRedoLesson,
  updateLesson,
} from '#services/lessons/saved-lessons.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { listPublishedSteps } from '#services/sharing/hosted-pages.ts'
import { setToast, showToast, type ToastMessage, uiStore } from '#services/ui-state/ui-store.ts'
import {
  avoidStepIds,
  type Draft,
  deleteSteps,
  getShownStep,
  listSelectedSteps,
  selectSteps,
  TITLE_INDEX,
} from '../model/edits.ts'
import type { FormerSteps } from '../model/question-kinds.ts'
import { loadFormerSteps, recordFormerSteps } from './former-steps.ts'
import { markOutdatedAnswers } from './outdated-answers.ts'

/** What the editor shows. */
export interface EditorState {
  /** The ID of the saved lesson, or `null` until a new lesson or a copy is first changed or used. */
  readonly id: string | null
  /** The document. Both views change it, and it is what is saved. */
  readonly text: string
  readonly view: 'slides' | 'markdown'
  /** The lesson in `text`, or the last one that could be parsed. Typing in the Markdown view does not update it. */
  readonly draft: Draft | null
  /** The parse error in `text`, if any. The slides cannot be edited meanwhile. */
  readonly parseError: LessonMistake | null
  /** Counts the calls of `select`, so that listeners notice one even if it selects the step that is already shown. */
  readonly selectCallCount: number
  /** What an app update has changed in the included steps. Empty if nothing has, or once it is dismissed. */
  readonly notice: string
}

/** One lesson in the editor. It saves every change, and follows the changes that other tabs make. */
export class EditorSession {
  readonly state
  /** How each part of the lesson was written, so that the parts that an edit leaves alone keep their formatting. */
  private originalFormatting = NO_ORIGINAL
  /** The text that `draft` and `parseError` describe. */
  private parsedText: string | null = null
  /** The undo group of the latest typing in the Markdown view, or `null` if `draft` has all that was typed. */
  private unreadTyping: string | null = null
  /** The steps that the last `cut` removed. */
  private cutSteps: readonly LessonStep[] = []
  /** The latest toast of `showToastUntilEdit`. */
  private toast: ToastMessage | null = null

  /** @param stepNumber The 1-based step to select, or 0 for the title slide. */
  constructor({ text, saved }: LessonText, stepNumber = 1) {
    this.state = createStore<EditorState>(() => ({
      id: saved?.id ?? null,
      text,
      view: 'slides',
      draft: null,
      parseError: null,
      selectCallCount: 0,
      notice: '',
    }))
    this.read()
    this.select(stepNumber - 1)
    const { draft } = this.state.getState()
    if (draft === null) this.state.setState({ view: 'markdown' })
    else {
      const { lesson } = draft
      this.state.setState({
        notice: joinSentences(describeIncludedChanges(saved?.included, lesson), lesson.notice ?? ''),
      })
    }
  }

  /**
   * Starts keeping the text in sync with the saved lesson, and the lesson's ID in the page's address. Returns a
   * function that stops both.
   */
  connect(): () => void {
    const { id, notice } = this.state.getState()
    if (id !== null) replaceUrlFragment(lessonEditorUrlFragment(id))
    if (notice === '') this.saveIncludedChecksums()
    const stopUpdatingUrl = this.state.subscribe(({ id }, before) => {
      if (id !== null && id !== before.id) replaceUrlFragment(lessonEditorUrlFragment(id))
    })
    const stopFollowing = savedLessonStore.subscribe(({ fork }, before) => {
      // After a conflict with another tab, this tab's edits have gone to a copy of the lesson. Go on editing that copy.
      if (fork !== before.fork && fork?.from === this.state.getState().id)
        this.state.setState({ id: fork.to })
      const { id, text, view } = this.state.getState()
      const saved = findSavedLesson(id)
      if (saved === undefined || saved.text === text) return
      this.state.setState({ text: saved.text })
      if (view === 'slides') this.read()
    })
    // Answers that the Markdown view has outdated must be marked before the lesson is used elsewhere.
    const read = () => void this.read()
    addEventListener('pagehide', read)
    return () => {
      read()
      removeEventListener('pagehide', read)
      stopUpdatingUrl()
      stopFollowing()
      // Another page, such as Assign, would not show what its Undo does.
      if (uiStore.getState().toast === this.toast) setToast(null)
    }
  }

  /**
   * Changes the lesson in the slides view. The rest of the Markdown stays as it was written.
   * @param field Names the field that is being typed in. Successive edits of one field are undone together.
   * @returns Whether the change was made. If the result would be too long or unreadable, a toast says so.
   */
  edit(change: (draft: Draft) => Draft, field?: string): boolean {
    const { draft: before, parseError, selectCallCount } = this.state.getState()
    if (before === null || parseError !== null) return false
    const changed = change(before)
    const draft = avoidStepIds(changed, before, this.listReservedIds(changed))
    if (draft === before) return false
    const text = formatLesson(draft.lesson, this.originalFormatting)
    const isTyped = field !== undefined
    const refusal = findRefusal(draft.lesson, text, { isTyped })
    if (refusal !== null) {
      showToast(refusal, 'bad')
      return false
    }
    const id = this.save()
    recordFormerSteps(id, before, draft)
    this.parsedText = text
    this.state.setState({ text, draft })
    // Successive edits with the same key are undone together. Selecting a step changes the key.
    const undoGroupKey = field && `${selectCallCount} ${draft.index} ${field}`
    updateLesson(id, text, { field: undoGroupKey, included: hashIncludedSteps(draft.lesson) })
    return true
  }

  /** Returns a step as it was with the other kinds of question that it has had. */
  getFormerSteps({ id }: LessonStep): FormerSteps {
    return loadFormerSteps(this.state.getState().id).get(id) ?? []
  }

  /**
   * Deletes the selected steps, and remembers them. An added step normally cannot take the ID of a published one. A cut
   * step that is pasted back may keep its ID, so that links to it still work.
   */
  cut(): boolean {
    const { draft } = this.state.getState()
    this.cutSteps = draft === null ? [] : listSelectedSteps(draft)
    return this.edit(deleteSteps)
  }

  /**
   * Replaces the text in the Markdown view. It need not be valid. Embedded images are moved to the image store.
   * @param cursorMoveCount How often the user has moved the cursor. Edits with the same count are undone together.
   */
  write(textWithImages: string, cursorMoveCount = 0): void {
    const text = takeImages(textWithImages)
    if (textWithImages === this.state.getState().text) return
    const id = this.save()
    this.state.setState({ text })
    this.unreadTyping = `markdown ${this.state.getState().selectCallCount} ${cursorMoveCount}`
    updateLesson(id, text, { field: this.unreadTyping })
  }

  /**
   * Shows a step or the title slide. Each call raises `selectCallCount`, which makes the editor's cluster seek back to
   * the step's moment (live-cluster.ts).
   * @param selection The steps to check. If `index` is not among them, the first is shown.
   */
  select(index: number, selection?: readonly number[]): void {
    const { draft, selectCallCount } = this.state.getState()
    if (draft !== null && index >= TITLE_INDEX && index < draft.lesson.steps.length)
      this.state.setState({
        draft: selectSteps({ ...draft, selection }, selection ?? [index], index),
        selectCallCount: selectCallCount + 1,
      })
  }

  /** Undoes or redoes a change made in either view, and selects the step that it was made to. */
  undoOrRedo(direction: 'undo' | 'redo'): void {
    const { id, text: before, view } = this.state.getState()
    if (id !== null) undoOrRedoLesson(id, direction)
    const { text, draft } = this.state.getState()
    if (view !== 'slides' || text === before || draft === null) return
    const former = parseLessonFile(before)
    if (former.ok) this.select(findChangedSlide(former.lesson, draft))
    this.saveIncludedChecksums()
  }

  /** Reports the latest edit in a toast with Undo. The next change dismisses it, since Undo would then revert that. */
  offerUndo(message: string): void {
    this.showToastUntilEdit(message, { label: t('Undo'), run: () => this.undoOrRedo('undo') })
  }

  /** Shows a toast about the lesson as it is now. The next change dismisses it. */
  showToastUntilEdit(message: string, action: ToastMessage['action'] = null): void {
    showToast(message, 'plain', action)
    const { toast } = uiStore.getState()
    this.toast = toast
    const { id, text } = this.state.getState()
    const unsubscribe = savedLessonStore.subscribe(() => {
      if (findSavedLesson(id)?.text === text) return
      unsubscribe()
      if (uiStore.getState().toast === toast) setToast(null)
    })
  }

  /** Switches to a view. Coming from Markdown, pass the line of the cursor, whose step is then selected. */
  showView(view: EditorState['view'], line?: number): void {
    // Reading can add lines.
    const { text } = this.state.getState()
    this.read()
    this.state.setState({ view })
    if (line !== undefined) this.select(this.findStepAtLine(text, line))
    if (this.state.getState().notice === '') this.saveIncludedChecksums()
  }

  /** Hides the notice, and marks the changes that it reported as seen. */
  dismissNotice(): void {
    this.state.setState({ notice: '' })
    this.saveIncludedChecksums()
  }

  /**
   * Parses the text, if it has changed, into `draft` or `parseError`. Returns the mistake, or `null` if there is none.
   * If typing has outdated a written answer, this adds the mark for review to the text.
   */
  read(): LessonMistake | null {
    const { text, draft, parseError } = this.state.getState()
    if (text === this.parsedText) {
      if (parseError === null) this.unreadTyping = null
      return parseError
    }
    this.parsedText = text
    const parsed = parseLessonFile(text)
    if (!parsed.ok) {
      this.state.setState({ parseError: parsed })
      return parsed
    }
    const { lesson } = parsed
    this.originalFormatting = readOriginalText(parsed)
    // Find the shown step by its ID. If it is gone, stay at the same index, or as near to it as possible.
    const indexById = lesson.steps.findIndex(({ id }) => draft !== null && id === getShownStep(draft)?.id)
    const index = indexById === -1 ? Math.min(draft?.index ?? 0, lesson.steps.length - 1) : indexById
    this.state.setState({ draft: { lesson, index }, parseError: null })
    const undoGroup = this.unreadTyping
    this.unreadTyping = null
    if (draft !== null && undoGroup !== null) this.saveReviewMarks(draft.lesson, { lesson, index }, undoGroup)
    return null
  }

  /** Marks the answers that have become outdated since `former`. Undo removes the marks along with the latest typing. */
  private saveReviewMarks(former: Lesson, draft: Draft, undoGroup: string): void {
    const lesson = markOutdatedAnswers(former, draft.lesson)
    if (lesson === draft.lesson) return
    const text = formatLesson(lesson, this.originalFormatting)
    this.parsedText = text
    this.state.setState({ text, draft: { ...draft, lesson } })
    updateLesson(this.save(), text, { field: undoGroup })
  }

  /** Saves the lesson if it is new, and returns its ID. */
  save(): string {
    const { id, text } = this.state.getState()
    if (id !== null) return id
    const newId = addLesson(text)
    this.state.setState({ id: newId })
    return newId
  }

  /** Returns the 1-based line of the mistake, or else of the selected step. */
  findSelectedLine(): number {
    const { text, draft } = this.state.getState()
    const parsed = parseLessonFile(text)
    if (!parsed.ok) return parsed.line
    // The title slide has no entry in `stepLines`. It is the front matter, which starts at line 1.
    return parsed.stepLines[draft?.index ?? 0] ?? 1
  }

  /**
   * Returns the index of the step that a 1-based line is part of. The front matter is the title slide, and any other
   * line outside the steps stands for the selected one.
   */
  private findStepAtLine(text: string, line: number): number {
    const { draft } = this.state.getState()
    const parsed = parseLessonFile(text)
    const shownIndex = draft?.index ?? 0
    if (!parsed.ok) return shownIndex
    const [_frontMatter, pieceAfterFrontMatter] = parsed.document.pieces
    if (pieceAfterFrontMatter !== undefined && line < pieceAfterFrontMatter.line) return TITLE_INDEX
    // The steps of one `include` block start at the same line. If the shown step is among them, it stays shown.
    const startLines = parsed.stepLines
    const startLine = startLines.findLast((start) => start <= line)
    if (startLine === undefined || startLine === startLines[shownIndex]) return shownIndex
    return startLines.indexOf(startLine)
  }

  /**
   * Lists the IDs that an added step must not have: those of all the steps that were ever published. A QR code that
   * links to a deleted step must not open a different one. A step that was cut and is pasted back may keep its ID.
   */
  private listReservedIds({ lesson }: Draft): readonly string[] {
    const { id } = this.state.getState()
    const pastedBack = this.cutSteps.filter((cut) =>
      lesson.steps.some((step) => step.id === cut.id && step.title === cut.title.trim()),
    )
    const published = id === null ? [] : listPublishedSteps(id)
    return published.filter((stepId) => !pastedBack.some((step) => step.id === stepId))
  }

  /** Saves the current checksums of the included steps, which marks any changes to those steps as seen. */
  private saveIncludedChecksums(): void {
    const { id, text, draft, parseError } = this.state.getState()
    const saved = findSavedLesson(id)
    if (saved === undefined || draft === null || parseError !== null) return
    const included = hashIncludedSteps(draft.lesson)
    if (!dequal(included, saved.included ?? {})) updateLesson(saved.id, text, { included })
  }
}

/** Returns why an edited lesson, whose Markdown is `text`, cannot be saved, or `null` if it can. */
function findRefusal({ steps }: Lesson, text: string, { isTyped }: { isTyped: boolean }): string | null {
  if (text.length > MAX_LESSON_FILE_LENGTH || steps.length > MAX_LESSON_STEPS)
    return t(
      'A lesson can have at most {steps} slides and {characters, number} characters. Split it into two.',
      { steps: MAX_LESSON_STEPS, characters: MAX_LESSON_FILE_LENGTH },
    )
  // Typed text is always escaped, so it cannot break the Markdown. Any other edit is checked by parsing the result,
  // because it can make the lesson too costly to simulate, for example.
  if (isTyped) return null
  const reread = parseLessonFile(text)
  if (reread.ok) return null
  return joinSentences(
    t(/* id: editRefused */ 'This change was not made, because the lesson could not be opened again.'),
    reread.sentence,
  )
}

/**
 * Returns the index of the slide to show after an undo or redo. In order of preference, that is a changed title slide,
 * the first index that now has a different step, the shown step if it changed, the first changed step, or else the
 * shown step.
 */
function findChangedSlide(former: Lesson, { lesson, index }: Draft): number {
  if (TITLE_SLIDE_FIELDS.some((name) => !dequal(former[name], lesson[name]))) return TITLE_INDEX
  const firstMovedIndex = lesson.steps.findIndex(({ id }, i) => id !== former.steps[i]?.id)
  if (firstMovedIndex !== -1) return firstMovedIndex
  const changedIndexes = lesson.steps.flatMap((step, i) => (dequal(step, former.steps[i]) ? [] : [i]))
  return changedIndexes.includes(index) ? index : (changedIndexes[0] ?? index)
}
