// A file's name and first bytes decide what kind it is, and so which page shows it. The functions that open a file
// report their own failures in a toast, and then return false.

import { MAX_LESSON_FILE_BYTES } from '#content/lessons/image-text.ts'
import { createFileDecoder, describeBinaryFile, readFileText } from '#core/base/file-text.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_FILE_LENGTH, parseScenarioFile } from '#core/scenario/file.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { isResultFile, openResultFiles } from '#features/homework/index.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { isRetiredLectureFile, RETIRED_LECTURE_MESSAGE } from '#services/compatibility/retired-lectures.ts'
import { saveImages, takeImages } from '#services/lessons/images.ts'
import { offerNewerVersionForFile } from '#services/offline/outdated-page.ts'
import { openScenario, saveEnteredIntroduction } from '#services/persistence/open-scenario.ts'
import { clearHistoryEntryScenarioId, currentRoute, navigate } from '#services/routing/navigation.ts'
import { parseRoute, SIMULATOR_URL_FRAGMENT, TRACE_CHECKER_URL_FRAGMENT } from '#services/routing/routes.ts'
import { showLinkIntroduction } from '#services/sharing/link-introduction.ts'
import { readWebPageFile } from '#services/sharing/web-page.ts'
import { notifyChunkLoadError, showToast } from '#services/ui-state/ui-store.ts'
import { isTraceFile, TRACE_FILE_DETECTION_BYTES } from '#tools/trace/state/is-trace-file.ts'
import { checkTraceFiles } from '#tools/trace/state/trace-check.ts'

/**
 * Opens a scenario, lesson, experiment, trace or result file, a saved web page or a backup. Resolves to whether that
 * worked.
 * @param others Files that were chosen with `file`. They go along with a trace or a result, and are otherwise ignored.
 */
export async function openUserFile(run: Run, file: File, ...others: File[]): Promise<boolean> {
  const isOpen = await openFileByKind(run, file, others)
  // The file may have been written by a newer version of the app.
  if (!isOpen) void offerNewerVersionForFile()
  return isOpen
}

async function openFileByKind(run: Run, file: File, others: readonly File[]): Promise<boolean> {
  const firstBytes = await readFirstBytes(file)
  // The cut may split a character, so invalid text is left for the file's reader to refuse.
  const prefix = createFileDecoder(firstBytes, { fatal: false }).decode(firstBytes)
  if (isBackup(file.name, prefix)) return openBackup(file)
  if (isWebPage(file.name, prefix)) return openWebPage(file)
  if (isLessonFile(file.name, prefix)) return openLessonFile(file)
  if (isResultFile(prefix)) {
    openResultFiles([file, ...others], prefix)
    return true
  }
  if (await isTraceFile(file.name, prefix).catch(notifyChunkLoadError)) {
    checkTraceFiles(file, ...others)
    navigate(TRACE_CHECKER_URL_FRAGMENT)
    return true
  }
  if (file.type.startsWith('image/')) {
    showToast(
      t(/* id: imageNeedsEditor */ 'To add an image to a lesson, drop it onto a slide in the lesson editor.'),
    )
    return false
  }
  const notText = describeBinaryFile(firstBytes)
  return notText === null ? openJsonFile(run, file) : rejectFile(notText)
}

async function readFirstBytes(file: File): Promise<Uint8Array> {
  const start = file.slice(0, TRACE_FILE_DETECTION_BYTES)
  return new Uint8Array(await start.arrayBuffer().catch(() => new ArrayBuffer(0)))
}

/** Experiments and scenarios are both JSON, and are distinguished by their fields. */
async function openJsonFile(run: Run, file: File): Promise<boolean> {
  if (file.size > MAX_SCENARIO_FILE_LENGTH) return rejectLargeScenario(file)
  const read = await readFileText(file)
  if (!read.ok) return rejectFile(read.sentence)
  const { text } = read
  if (isRetiredLectureFile(text)) return rejectFile(RETIRED_LECTURE_MESSAGE)
  if (isExperimentFile(text)) return openExperiment(text)
  return openScenarioText(run, text)
}

function openScenarioText(run: Run, text: string): boolean {
  const parsed = parseScenarioFile(text)
  if (!parsed.ok) return rejectFile(parsed.sentence)
  if (currentRoute().kind !== 'cluster') {
    navigate(SIMULATOR_URL_FRAGMENT)
    // The new history entry refers to the simulator's previous scenario. Clear that, so that the file's scenario reuses
    // the entry, and Back returns straight to the page that the user came from.
    clearHistoryEntryScenarioId()
  }
  // If the file was saved partway through its run, pause, so that playback stays at that position.
  if (parsed.scenario.view.at > 0) pausePlayback(run)
  void openScenario(run, parsed.scenario)
  const { title = '', note = '' } = parsed
  if (title === '' && note === '') return true
  showLinkIntroduction(run, { title, note, leadIn: null })
  saveEnteredIntroduction(run, { title, note, opening: 'moment' })
  return true
}

const rejectLargeScenario = ({ size }: File): false =>
  rejectFile(
    t(
      /* id: fileTooLarge */ 'This file is too large to be a scenario: it is {size} MB, and the limit is {maxSize} MB.',
      { size: (size / 1e6).toFixed(1), maxSize: MAX_SCENARIO_FILE_LENGTH / 1e6 },
    ),
  )

/** Tells the user why a file was not opened. */
function rejectFile(reason: string): false {
  showToast(reason, 'bad')
  return false
}

async function openLessonFile(file: File): Promise<boolean> {
  const lessons = await loadLessonOpener()
  if (lessons === undefined) return false
  if (file.size > MAX_LESSON_FILE_BYTES) return lessons.rejectLargeLesson()
  const read = await readFileText(file)
  return read.ok ? lessons.openLessonMarkdown(read.text) : rejectFile(read.sentence)
}

/** Opens what a saved web page holds. */
async function openWebPage(file: File): Promise<boolean> {
  const saved = await readWebPageFile(file)
  if (typeof saved === 'string') return rejectFile(saved)
  const [lesson] = saved.lessons
  if (lesson !== undefined && parseRoute(saved.fragment).kind === 'lesson')
    return (await loadLessonOpener())?.openStoredLesson(lesson) ?? false
  // Any lessons here belong to an assignment. Store their images in the browser, so that they survive a reload.
  for (const assignedLesson of saved.lessons) void saveImages(takeImages(assignedLesson))
  navigate(saved.fragment)
  return true
}

/** The name also identifies a backup whose beginning is damaged. A browser may number it, as in `….backup (2).json`. */
const isBackup = (name: string, prefix: string): boolean =>
  /^\s*\{\s*"whitewaterBackup"/.test(prefix) || /\.backup[ (\d)]*\.json$/i.test(name)

async function openBackup(file: File): Promise<boolean> {
  const backups = await import('#services/backup/backup.ts').catch(notifyChunkLoadError)
  return backups ? trackWork(backups.restoreBackup(file)) : false
}

const isWebPage = (name: string, prefix: string): boolean =>
  /\.html?$/i.test(name) || /^\s*<!doctype html/i.test(prefix)

/** Downloads the lesson parser, which other kinds of file do not need. Resolves to `undefined` if that fails. */
const loadLessonOpener = async () =>
  (await import('#services/lessons/open-lesson.ts').catch(notifyChunkLoadError)) ?? undefined

async function openExperiment(text: string): Promise<boolean> {
  const experiments = await import('#tools/experiments/state/persistence.ts').catch(notifyChunkLoadError)
  return experiments?.openExperimentFile(text) ?? false
}

/** Whether a file is Markdown by its name, or starts with front matter that has a title. */
const isLessonFile = (name: string, prefix: string): boolean =>
  /\.(md|markdown)$/i.test(name) || (prefix.trimStart().startsWith('---') && /^title:/m.test(prefix))

/** Whether a file has the fields of an experiment. Scenarios have neither of them. */
const isExperimentFile = (text: string): boolean => /"(metric|vary)"\s*:/.test(text)
