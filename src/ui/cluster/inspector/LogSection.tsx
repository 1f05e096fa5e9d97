import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { useRun } from '../../hooks/run-context.ts'
import { applyEdit, useCanEditState } from '../editing/apply-edit.ts'
import { EntryList, type ReplaceEntries } from '../editing/EntryList.tsx'
import { PanelSection } from '../panels/panel-parts.tsx'

/** How many entries are listed at first, counting from the end. */
const RECENT_ENTRY_COUNT = 12

/** Shows the end of the part of a server's log that the frame holds, which follows the scrolling of the logs. */
export function LogSection({ server: { id, entries, lastIndex, commitIndex } }: { server: ServerViewModel }) {
  const run = useRun()
  const canEdit = useCanEditState()
  const [showsAll, setShowsAll] = useState(false)
  const shown = showsAll ? entries : entries.slice(-RECENT_ENTRY_COUNT)
  const replace: ReplaceEntries = (from, typed) =>
    applyEdit(run, { kind: 'SetLog', server: id, from, entries: typed })
  return (
    <PanelSection
      title={<span translate="no">log[]</span>}
      note={t('the index, term and command of each entry')}
    >
      <EntryList
        entries={shown}
        lastIndex={lastIndex}
        commitIndex={commitIndex}
        onReplace={canEdit ? replace : null}
        field="log"
      >
        {shown.length < entries.length ? (
          <button type="button" className="text-button" onClick={() => setShowsAll(true)}>
            {t('Show earlier entries')}
          </button>
        ) : (
          shown[0]?.index !== 1 && <span>{lastIndex === 0 ? t('empty') : '…'}</span>
        )}
      </EntryList>
    </PanelSection>
  )
}
