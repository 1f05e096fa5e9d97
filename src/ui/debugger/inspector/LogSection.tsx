import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { applyEdit, useCanEditState } from '../../controls/editing/apply-edit.ts'
import { EntryList, type ReplaceEntries } from '../../controls/editing/EntryList.tsx'
import { PanelSection } from '../panels/panel-parts.tsx'

/** How many entries are listed at first, counting from the end. */
const RECENT_ENTRY_COUNT = 12

/**
 * The section of a server's panel that lists its log entries, which are editable while the simulation is paused.
 * `entries` is not the whole log, but only the range that the log diagram is scrolled to. At first, only the last few
 * of those entries are listed.
 */
export function LogSection({ server: { id, entries, lastIndex, commitIndex } }: { server: ServerViewModel }) {
  const run = useRun()
  const canEdit = useCanEditState()
  const [showsAll, setShowsAll] = useState(false)
  const listedEntries = showsAll ? entries : entries.slice(-RECENT_ENTRY_COUNT)
  const startsAtFirstEntry = listedEntries[0]?.index === 1
  const replace: ReplaceEntries = (from, newEntries) =>
    applyEdit(run, { kind: 'SetLog', server: id, from, entries: newEntries })
  return (
    <PanelSection
      title={<span translate="no">log[]</span>}
      note={t('the index, term and command of each entry')}
    >
      <EntryList
        entries={listedEntries}
        lastIndex={lastIndex}
        commitIndex={commitIndex}
        onReplace={canEdit ? replace : null}
        field="log"
      >
        {listedEntries.length < entries.length ? (
          <button type="button" className="text-button" onClick={() => setShowsAll(true)}>
            {t('Show earlier entries')}
          </button>
        ) : (
          !startsAtFirstEntry && <span>{lastIndex === 0 ? t('empty') : '…'}</span>
        )}
      </EntryList>
    </PanelSection>
  )
}
