import { readFileText } from '#core/base/file-text.ts'
import { t } from '#core/i18n/translate.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { MAX_PROGRAM_LENGTH } from '../model/sandbox/program-error.ts'
import { describeProgramFault } from '../model/stages/faults.ts'
import type { ProgramSession } from './program-session.ts'

/** Replaces the code and runs it, unless it is the same. A toast says so if the old code can be restored. */
export function replaceCode(session: ProgramSession, source: string): void {
  if (source === session.state.getState().source) return
  if (session.replace(source)) showToast(t('The code was replaced. The menu beside Run can restore it.'))
}

/** No larger file can hold a program of an allowed length, since a UTF-16 code unit takes at most 3 bytes of UTF-8. */
const MAX_FILE_BYTES = 3 * MAX_PROGRAM_LENGTH

/** Replaces the code with a file's. Shows an error instead if the file is unreadable, too large or not a program. */
export async function openProgramFile(session: ProgramSession, file: File): Promise<void> {
  if (file.size > MAX_FILE_BYTES) return showToast(describeProgramFault({ kind: 'tooLong' }), 'bad')
  const read = await readFileText(file)
  if (!read.ok) showToast(read.sentence, 'bad')
  else if (looksLikeProgram(read.text)) replaceCode(session, read.text.replace(/\r\n?/g, '\n'))
  else
    showToast(
      t(/* id: notAProgram */ 'This file is not a JavaScript program with “class Raft extends Server”.'),
      'bad',
    )
}

/** JSON is ruled out first, because a homework result is a JSON file with a program inside. */
const looksLikeProgram = (text: string): boolean => !text.startsWith('{') && /\bextends\s+Server\b/.test(text)
