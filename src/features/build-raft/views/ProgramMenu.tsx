import { Ellipsis } from 'lucide-react'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DropdownMenu, Menu } from '#ui/components/DropdownMenu.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { useFileInput } from '#ui/hooks/use-file-input.tsx'
import { MAX_PROGRAM_LENGTH } from '../model/sandbox/program-error.ts'
import type { ProgramSession } from '../state/program-session.ts'
import { downloadProgram, listEarlierPrograms } from '../state/saved-programs.ts'
import { useProgramSession } from './program-context.ts'

/** The menu that saves, opens and resets the program. It also accepts a dropped file. */
export function ProgramMenu() {
  const session = useProgramSession()
  const { input, choose } = useFileInput((file) => void openFile(session, file))
  const trigger = (
    <Button variant="quiet" label={t('Code options')}>
      <Ellipsis aria-hidden="true" />
    </Button>
  )
  return (
    <>
      <DropdownMenu trigger={trigger} side="top">
        <Menu.Item className="menu-item" onClick={() => downloadProgram(session.state.getState().source)}>
          {t('Save to file')}
        </Menu.Item>
        <Menu.Item className="menu-item" onClick={choose}>
          {t('Open a file…')}
        </Menu.Item>
        <Menu.Item className="menu-item" onClick={() => replace(session, session.options.initialSource)}>
          {t('Reset the code')}
        </Menu.Item>
        <EarlierVersions />
      </DropdownMenu>
      {input}
      <FileDropZone text={t('Drop the file to open it')} onFile={(file) => void openFile(session, file)} />
    </>
  )
}

function EarlierVersions() {
  const session = useProgramSession()
  const format = (time: number) =>
    new Date(time).toLocaleString(activeCatalog().locale, { dateStyle: 'medium', timeStyle: 'medium' })
  return listEarlierPrograms(session.options.id).map(({ source, savedAt }) => (
    <Menu.Item key={source} className="menu-item" onClick={() => replace(session, source)}>
      {t('Restore the code from {time}', { time: format(savedAt) })}
    </Menu.Item>
  ))
}

function replace(session: ProgramSession, source: string): void {
  if (source === session.state.getState().source) return
  if (session.replace(source)) showToast(t('The code was replaced. The menu beside Run can restore it.'))
}

/** A UTF-16 code unit takes at most three bytes. */
const MAX_FILE_BYTES = 3 * MAX_PROGRAM_LENGTH

async function openFile(session: ProgramSession, file: File): Promise<void> {
  const text = file.size > MAX_FILE_BYTES ? '' : await file.text().catch(() => '')
  // A homework result is JSON with a program inside.
  if (!text.startsWith('{') && /\bextends\s+Server\b/.test(text))
    replace(session, text.replace(/\r\n?/g, '\n'))
  else
    showToast(
      t(
        /* id: notAProgram */ 'This file is too large, or is not a JavaScript program with “class Raft extends Server”.',
      ),
      'bad',
    )
}
