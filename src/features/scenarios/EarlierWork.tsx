import { Trash2 } from 'lucide-react'
import { useEffect, useState } from 'react'
import {
  deleteSavedScenario,
  listOtherSavedScenarios,
  openSavedScenarioById,
  restoreDeletedScenario,
} from '../../services/persistence/current.ts'
import { downloadUnreadableRecords } from '../../services/persistence/files.ts'
import { formatScenarioTitle } from '../../services/persistence/names.ts'
import type { RepositoryContents, UnreadableRecord } from '../../services/persistence/repository.ts'
import type { SavedScenario } from '../../services/persistence/shelf.ts'
import { closeDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { count } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'

const NOTHING: RepositoryContents<SavedScenario> = { records: [], unreadable: [], isPartial: false }
const LATEST = 5

/** Lists the user's saved scenarios other than the open one, with buttons to open or delete them. */
export function EarlierWork() {
  const run = useRun()
  const [{ records, unreadable, isPartial }, setContents] = useState(NOTHING)
  const [all, setAll] = useState(false)
  useEffect(() => void listOtherSavedScenarios(run, setContents).then(setContents), [run])
  if (records.length + unreadable.length === 0 && !isPartial) return null
  return (
    <section className="own-part earlier-work" aria-label="Your earlier work">
      <h3>Your earlier work</h3>
      <ul className="earlier">
        {records.slice(0, all ? Infinity : LATEST).map((work) => (
          <EarlierRow key={work.id} work={work} />
        ))}
      </ul>
      {!all && records.length > LATEST && (
        <Button small onClick={() => setAll(true)}>
          Show all {records.length}
        </Button>
      )}
      {unreadable.length > 0 && <UnreadableRow unreadable={unreadable} />}
      {isPartial && (
        <p className="earlier-unreadable">
          This browser’s storage is not responding. Saved work will appear when it does.
        </p>
      )}
    </section>
  )
}

function EarlierRow({ work }: { work: SavedScenario }) {
  const run = useRun()
  const [gone, setGone] = useState(false)
  const title = formatScenarioTitle(work.name)
  const open = async () => {
    if (await openSavedScenarioById(run, work.id)) closeDialog()
  }
  const remove = () => {
    void deleteSavedScenario(work.id).then((isDeleted) => {
      if (!isDeleted) setGone(false)
    })
    setGone(true)
  }
  const keep = () => {
    restoreDeletedScenario(work)
    setGone(false)
  }
  if (gone) {
    return (
      <li>
        <span className="earlier-gone">Deleted ‘{title}’</span>
        <Button small singleClick onClick={keep}>
          Undo
        </Button>
      </li>
    )
  }
  return (
    <li>
      <button type="button" className="earlier-open" onClick={() => void open()}>
        <b>{title}</b>
        <span>
          {count(work.acts, 'intervention')}, {whenText(work.savedAt)}
        </span>
      </button>
      <Button small look="quiet" label={`Delete ‘${title}’`} singleClick onClick={remove}>
        <Trash2 aria-hidden="true" />
      </Button>
    </li>
  )
}

/** Offers a download of records that are corrupt or from a newer version. They are never deleted. */
function UnreadableRow({ unreadable }: { unreadable: readonly UnreadableRecord[] }) {
  return (
    <div className="earlier-unreadable">
      <p>This browser also keeps {count(unreadable.length, 'work')} that the page cannot read.</p>
      <Button small onClick={() => downloadUnreadableRecords(unreadable)}>
        Save to file
      </Button>
    </div>
  )
}

const whenText = (savedAt: number): string =>
  new Date(savedAt).toLocaleString('en', {
    day: 'numeric',
    month: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
