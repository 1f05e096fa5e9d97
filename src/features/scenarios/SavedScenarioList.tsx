import { Trash2 } from 'lucide-react'
import { useEffect, useState } from 'react'
import { formatInterventionLabel } from '#content/narration/interventions.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { UndoEntry } from '#engine/client/run/edit-history.ts'
import {
  listAbandonedScenarioVersions,
  restoreScenarioVersion,
} from '#services/actions/abandoned-versions.ts'
import { downloadUnreadableRecords } from '#services/persistence/files.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { openSavedScenarioById } from '#services/persistence/open-scenario.ts'
import type { StoredDocumentListing, UnreadableStoredRecord } from '#services/persistence/repository.ts'
import { loadSavedTitle } from '#services/persistence/saved-title.ts'
import type { SavedScenario } from '#services/persistence/scenario-repository.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { formatSavedAt } from '#ui/components/saved-at.ts'
import './scenarios-dialog.css'
import {
  deleteSavedScenario,
  listSavedScenariosExceptOpen,
  restoreDeletedScenario,
} from '#services/persistence/saved-scenarios.ts'

const EMPTY_CONTENTS: StoredDocumentListing<SavedScenario> = { records: [], unreadable: [], isPartial: false }
const COLLAPSED_ROW_COUNT = 5

/** Lists the user's saved scenarios other than the open one, with buttons to open or delete them. */
export function SavedScenarioList() {
  const run = useRun()
  const [{ records, unreadable, isPartial }, setContents] = useState(EMPTY_CONTENTS)
  const [isExpanded, setExpanded] = useState(false)
  // If storage is slow, the promise resolves to a partial list, and the callback delivers the full one later.
  useEffect(() => void listSavedScenariosExceptOpen(run, setContents).then(setContents), [run])
  if (records.length + unreadable.length === 0 && !isPartial) return null
  return (
    <section className="card user-scenario-section saved-scenarios" aria-label={t('Your earlier work')}>
      <h3>{t('Your earlier work')}</h3>
      <ul className="saved-list">
        {records.slice(0, isExpanded ? Infinity : COLLAPSED_ROW_COUNT).map((saved) => (
          <SavedScenarioRow key={saved.id} saved={saved} />
        ))}
      </ul>
      {!isExpanded && records.length > COLLAPSED_ROW_COUNT && (
        <Button small onClick={() => setExpanded(true)}>
          {t('Show all {count}', { count: records.length })}
        </Button>
      )}
      {unreadable.length > 0 && <UnreadableRow unreadable={unreadable} />}
      {isPartial && (
        <p className="saved-unreadable">
          {t('This browser’s storage is not responding. Saved work will appear once it is available again.')}
        </p>
      )}
    </section>
  )
}

/** One saved scenario. Delete turns the row into an Undo button at once, and turns it back if the deletion fails. */
function SavedScenarioRow({ saved }: { saved: SavedScenario }) {
  const run = useRun()
  const [isRemoved, setRemoved] = useState(false)
  const [title, setTitle] = useState(formatScenarioTitle(saved.name))
  useEffect(() => void trackWork(loadSavedTitle(saved)).then(setTitle), [saved])
  const open = async () => {
    if (await openSavedScenarioById(run, saved.id)) closeDialog()
  }
  const remove = () => {
    void deleteSavedScenario(saved.id).then((isDeleted) => {
      if (!isDeleted) setRemoved(false)
    })
    setRemoved(true)
  }
  const restore = () => {
    restoreDeletedScenario(saved)
    setRemoved(false)
  }
  if (isRemoved) {
    return (
      <li>
        <span className="saved-deleted">{t('Deleted “{title}”', { title })}</span>
        <Button small singleClick onClick={restore}>
          {t('Undo')}
        </Button>
      </li>
    )
  }
  return (
    <li>
      <button type="button" className="saved-open" onClick={() => void open()}>
        <b>{title}</b>
        <span>
          {t('{count, plural, one {# intervention} other {# interventions}}, {date}', {
            count: saved.acts,
            date: formatSavedAt(saved.savedAt),
          })}
        </span>
      </button>
      <Button small variant="quiet" label={t('Delete “{title}”', { title })} singleClick onClick={remove}>
        <Trash2 aria-hidden="true" />
      </Button>
    </li>
  )
}

/** Offers to download saved scenarios that cannot be read because they are corrupt or from another version. */
function UnreadableRow({ unreadable }: { unreadable: readonly UnreadableStoredRecord[] }) {
  return (
    <div className="saved-unreadable">
      <p>
        {t(
          'This browser also has {count, plural, one {# saved scenario} other {# saved scenarios}} that could not be read.',
          { count: unreadable.length },
        )}
      </p>
      <Button small onClick={() => downloadUnreadableRecords(unreadable)}>
        {t('Save to file')}
      </Button>
    </div>
  )
}

/** Lists restorable versions of the scenario that Redo can no longer reach because the user edited after undoing. */
export function UndoneScenarioVersionList() {
  const run = useRun()
  const scenario = useRunState((state) => state.scenario)
  const abandoned = useRunState((state) => state.abandoned)
  const versions = listAbandonedScenarioVersions({ scenario, abandoned })
  if (versions.length === 0) return null
  const open = (version: UndoEntry) => {
    restoreScenarioVersion(run, version)
    closeDialog()
  }
  return (
    <section className="card user-scenario-section" aria-label={t('Changes you undid')}>
      <h3>{t('Changes you undid')}</h3>
      <ul className="saved-list">
        {versions.map((version) => {
          const { script } = version.scenario
          const lastIntervention = script.at(-1)
          return (
            <li key={JSON.stringify(script)}>
              <button type="button" className="saved-open" onClick={() => open(version)}>
                <b>{lastIntervention && formatInterventionLabel(lastIntervention.act)}</b>
                <span>
                  {t('{count, plural, one {# intervention} other {# interventions}}', {
                    count: script.length,
                  })}
                </span>
              </button>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
