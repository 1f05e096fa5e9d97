// The page on which a teacher writes a lesson. It has two views of one document. The slides view has thumbnails of the
// steps, the selected slide with a live cluster, and a form. The Markdown view has the text.

import { ChevronLeft, Download, Redo2, Undo2, X } from 'lucide-react'
import { use, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { describeLessonMistake } from '#content/user-lessons/read-lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO, MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { describeLessonLength } from '#services/lessons/duration.ts'
import type { LessonText } from '#services/lessons/lesson-links.ts'
import { peekLessonTitle, savedLessonStore, watchSavedLessons } from '#services/lessons/saved-lessons.ts'
import { sanitizeMultilineInput } from '#services/persistence/names.ts'
import { TEACH_URL_FRAGMENT } from '#services/routing/routes.ts'
import { showToast, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { getShortcutHint } from '#ui/components/extensions/command-table.ts'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { usePageTitle } from '#ui/components/hooks/browser.ts'
import { RunContext, useRun } from '#ui/components/hooks/run-context.ts'
import { FileOpenerContext } from '#ui/components/hooks/use-file-picker.ts'
import { useNeedsFile } from '#ui/components/hooks/use-needs-file.ts'
import { useFocusRecovery } from '#ui/components/keyboard/focus.ts'
import { lazyPane } from '#ui/components/lazy/lazy-component.tsx'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { WithServerNames } from '#ui/components/WithServerNames.tsx'
import { ActiveDialog } from '#ui/workspace/Workspace.tsx'
import { updateTitleSlide } from '../model/edits.ts'
import { EditorSession } from '../state/editor-session.ts'
import { isPictureFile } from '../state/import-image.ts'
import { connectLiveCluster } from '../state/live-cluster.ts'
import { addImageFiles, usePastedImages } from './add-images.ts'
import { EditorContext, useEditor, useEditorState } from './editor-context.ts'
import { isTouchScreen } from './field-focus.ts'
import { IncludeDialog } from './IncludeDialog.tsx'
import { ShareDraftDialog } from './ShareDraftDialog.tsx'
import { SlidePane, useIsAtStep } from './SlidePane.tsx'
import { StepForm } from './StepForm.tsx'
import { StepList } from './StepList.tsx'
import { describeExcessLength } from './TextField.tsx'
import { useClipboardEvents } from './use-clipboard-events.ts'
import { useEditorCommands } from './use-editor-commands.ts'
import './lesson-editor.css'

const MarkdownView = lazyPane(() => import('./MarkdownView.tsx').then((module) => module.MarkdownView))

interface Props {
  readonly initial: LessonText
  /** The 1-based step to select at first, or 0 for the title slide. */
  readonly stepNumber: number | undefined
}

/** Creates the editing session and the simulation behind the live cluster, and provides both to the page. */
export function LessonEditor({ initial, stepNumber }: Props) {
  const [session] = useState(() => new EditorSession(initial, stepNumber))
  const [run, setRun] = useState<Run | null>(null)
  useEffect(watchSavedLessons, [])
  useEffect(() => session.connect(), [session])
  useLayoutEffect(() => {
    const liveRun = new Run(DEFAULT_SCENARIO)
    pausePlayback(liveRun)
    const disconnect = connectLiveCluster(session, liveRun)
    liveRun.player.start()
    liveRun.start()
    setRun(liveRun)
    return () => {
      disconnect()
      liveRun.close()
    }
  }, [session])
  return (
    run && (
      <EditorContext value={session}>
        <RunContext value={run}>
          <WithServerNames>
            <EditorPage />
          </WithServerNames>
        </RunContext>
      </EditorContext>
    )
  )
}

function EditorPage() {
  const isMarkdown = useEditorState(({ view }) => view === 'markdown')
  const hasDraft = useEditorState(({ draft }) => draft !== null)
  const hasMistake = useEditorState(({ parseError }) => parseError !== null)
  const dialog = useUiState((state) => state.dialog)
  // The Markdown view writes its cursor's line here, so that closing the view can select the step at that line.
  const cursorLine = useRef<number>(undefined)
  useEditorCommands(cursorLine)
  useFocusRecovery()
  usePastedImages(useEditor())
  useClipboardEvents(useEditor())
  return (
    <div className="editor">
      <EditorHeader />
      <main className="editor-main">
        <Notices />
        {isMarkdown ? (
          <MarkdownView cursorLine={cursorLine} />
        ) : (
          hasDraft && (
            <div className="editor-slides" inert={hasMistake}>
              <StepList />
              <SlidePane />
              <StepForm />
            </div>
          )
        )}
      </main>
      {dialog === 'includeSteps' && <IncludeDialog />}
      {dialog === 'shareLesson' && <ShareDraftDialog />}
      <ActiveDialog />
      <EditorDropZone />
    </div>
  )
}

/** Adds dropped images to the lesson, and opens any other file as the rest of the app does. */
function EditorDropZone() {
  const session = useEditor()
  const run = useRun()
  const openFile = use(FileOpenerContext)
  return (
    <FileDropZone
      text={t('Drop an image to add it, or a file to open it')}
      onFile={(...files) =>
        void (files.some(isPictureFile) ? addImageFiles(session, files) : openFile?.(run, ...files))
      }
    />
  )
}

function EditorHeader() {
  const session = useEditor()
  const id = useEditorState((state) => state.id)
  const isMarkdown = useEditorState(({ view }) => view === 'markdown')
  // The parsed lesson is available only while the slides can be edited. Otherwise, the title is read-only.
  const lesson = useEditorState(({ draft, view, parseError }) =>
    view === 'slides' && parseError === null ? draft?.lesson : undefined,
  )
  const isAtStep = useIsAtStep()
  const title = useEditorState(({ text }) => peekLessonTitle(text))
  const saved = useStore(savedLessonStore, ({ all }) => all?.find((other) => other.id === id))
  const isSaving = useStore(savedLessonStore, ({ unsaved }) => id !== null && unsaved.includes(id))
  const savedStatus = useNeedsFile(saved === undefined ? [] : [saved.text])
    ? t('Saved only in this browser')
    : t('Saved')
  const status = [
    id !== null && (isSaving ? t('Saving…') : savedStatus),
    lesson && describeLessonLength(lesson),
  ]
  const rename = (typed: string) => {
    // A title that was written in the Markdown may already be over the limit, and can still be shortened.
    const maxLength = Math.max(MAX_SCENARIO_NAME_LENGTH, lesson?.title.length ?? 0)
    if (typed.length > maxLength)
      return showToast(describeExcessLength(typed.length, MAX_SCENARIO_NAME_LENGTH), 'bad')
    session.edit(
      (draft) => updateTitleSlide(draft, { title: sanitizeMultilineInput(typed, Infinity) }),
      'lesson',
    )
  }
  usePageTitle(title)
  // A new lesson starts with its title.
  const titleField = useRef<HTMLInputElement>(null)
  useEffect(() => {
    const { id, draft } = session.state.getState()
    if (id === null && draft?.lesson.title === '' && !isTouchScreen()) titleField.current?.focus()
  }, [session])
  return (
    <header className="editor-header">
      <a className="button quiet" href={TEACH_URL_FRAGMENT}>
        <ChevronLeft aria-hidden="true" /> {t('Teach')}
      </a>
      <h1 className="visually-hidden">{title}</h1>
      <input
        className="editor-title"
        aria-label={t('Title of the lesson')}
        placeholder={t('Untitled lesson')}
        autoComplete="off"
        ref={titleField}
        readOnly={lesson === undefined}
        value={lesson?.title ?? title}
        onChange={({ target }) => rename(target.value)}
      />
      <p className="editor-status">{status.map((text, i) => text && <span key={i}>{text}</span>)}</p>
      <CommandButton command="editor.saveFile" variant="quiet" iconOnly>
        <Download aria-hidden="true" />
      </CommandButton>
      <ToastRegion />
      <div className="editor-tools">
        <Button
          variant="quiet"
          label={t('Undo')}
          hotkey={getShortcutHint('page.undo')}
          disabled={!saved?.undo.length}
          onClick={() => session.undoOrRedo('undo')}
        >
          <Undo2 aria-hidden="true" />
        </Button>
        <Button
          variant="quiet"
          label={t('Redo')}
          hotkey={getShortcutHint('page.redo')}
          disabled={!saved?.redo.length}
          onClick={() => session.undoOrRedo('redo')}
        >
          <Redo2 aria-hidden="true" />
        </Button>
        <CommandButton command="editor.markdown" aria-pressed={isMarkdown}>
          {t('Markdown')}
        </CommandButton>
        <CommandButton command="editor.assign">{t('Assign')}</CommandButton>
        <CommandButton command="dialog.shareLesson">{t('Share')}</CommandButton>
        <CommandButton
          command="presentation.toggle"
          variant={isAtStep || isMarkdown ? 'primary' : 'plain'}
          hideShortcut
        >
          {t('Present')}
        </CommandButton>
      </div>
    </header>
  )
}

/**
 * The banners above the editor. One says why the Markdown cannot be parsed, in the slides view only. The other says
 * what an app update has changed in the built-in steps that the lesson includes.
 */
function Notices() {
  const session = useEditor()
  const notice = useEditorState((state) => state.notice)
  const mistake = useEditorState(({ parseError, view }) => (view === 'slides' ? parseError : null))
  return (
    <div>
      {mistake !== null && (
        <div className="notice editor-notice" role="alert">
          <p>
            <b>{t('The slides can be edited again once the Markdown is corrected.')}</b>{' '}
            {describeLessonMistake(mistake)}
          </p>
          <Button onClick={() => session.showView('markdown')}>{t('Go to the line')}</Button>
        </div>
      )}
      {notice !== '' && (
        <div className="notice editor-notice" role="status">
          <p>{notice}</p>
          <Button variant="quiet" label={t('Dismiss')} onClick={() => session.dismissNotice()}>
            <X aria-hidden="true" />
          </Button>
        </div>
      )}
    </div>
  )
}
