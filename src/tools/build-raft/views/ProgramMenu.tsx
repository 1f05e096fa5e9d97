import { Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { useFileInput } from '#ui/components/hooks/use-file-input.tsx'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import { openProgramFile, replaceCode } from '../state/replace-code.ts'
import { downloadProgram, listEarlierPrograms } from '../state/saved-programs.ts'
import type { EarlierProgram } from '../state/stored-values.ts'
import { useProgramSession } from './program-context.ts'

/** The menu that saves, opens, resets and restores the learner's code in Build Raft. It also accepts a dropped file. */
export function ProgramMenu() {
  const session = useProgramSession()
  const [earlierVersions, setEarlierVersions] = useState<readonly EarlierProgram[]>([])
  const { input, openFileDialog } = useFileInput((file) => void openProgramFile(session, file))
  const trigger = (
    <Button variant="quiet" label={t('Code options')}>
      <Ellipsis aria-hidden="true" />
    </Button>
  )
  const restoreItems: MenuItems = earlierVersions.map(({ source, savedAt }) => ({
    kind: 'action',
    label: t('Restore the code from {time}', { time: formatTime(savedAt) }),
    onSelect: () => replaceCode(session, source),
  }))
  const items: MenuItems = [
    {
      kind: 'action',
      label: t('Save to file'),
      onSelect: () => downloadProgram(session.state.getState().source),
    },
    { kind: 'action', label: t('Open file…'), onSelect: openFileDialog },
    {
      kind: 'action',
      label: t('Reset the code'),
      onSelect: () => replaceCode(session, session.options.initialSource),
    },
    ...restoreItems,
  ]
  return (
    <>
      <DropdownMenu
        trigger={trigger}
        items={items}
        side="top"
        onOpen={() => setEarlierVersions(listEarlierPrograms(session.options.id))}
      />
      {input}
      <FileDropZone
        text={t('Drop the file to open it')}
        onFile={(file) => void openProgramFile(session, file)}
      />
    </>
  )
}

const formatTime = (epochMs: number): string =>
  new Date(epochMs).toLocaleString(activeCatalog().locale, { dateStyle: 'medium', timeStyle: 'medium' })
