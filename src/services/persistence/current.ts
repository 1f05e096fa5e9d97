import { DEFAULT_SCENARIO } from '../../core/scenario/fresh.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { viewNow } from '../../engine/client/run/current-view.ts'
import type { Edits } from '../../engine/client/run/edits.ts'
import { perRun, type Run } from '../../engine/client/run/run.ts'
import { lasting } from '../storage/safe-storage.ts'
import { say, setNotice } from '../ui-state/page.ts'
import { newId } from './chance.ts'
import { saveAsFile } from './files.ts'
import { readJournal } from './journal.ts'
import { titleOf } from './names.ts'
import { IN_PROGRESS } from './opens-fresh.ts'
import type { Contents, Saved } from './repository.ts'
import { createSaveWatcher, watchDeletion } from './save-warning.ts'
import { compactFile, journalOf, shelf, type Work } from './shelf.ts'
import { forget, newPlace, remember, takePlace, type Visited } from './tab.ts'

/** What a run's scenario is kept as. */
interface Kept {
  id: string
  /** What it is kept as once another tab has changed it too. */
  otherId: string
  link: string | null
  /** The scenario before any edit: the first line of its journal. */
  opened: string
  savedAt: number
  /** The journal at the last save; `null` before the first. */
  savedJournal: string | null
}

const keptOf = perRun(
  (run): Kept => ({
    id: newId(),
    otherId: newId(),
    link: null,
    opened: compactFile(run.state.getState().scenario),
    savedAt: 0,
    savedJournal: null,
  }),
)

export const idOf = (run: Run): string => keptOf(run).id

/** The scenario that the page opens with. */
export const openFresh = (run: Run): Promise<void> => openAnother(run, DEFAULT_SCENARIO)

/** Opens another scenario. What the viewer has changed in the present one stays under Scenarios. */
export function openAnother(run: Run, scenario: Scenario, link: string | null = null): Promise<void> {
  return replace(run, scenario, null, { id: newId(), link, opened: compactFile(scenario) })
}

function replace(
  run: Run,
  scenario: Scenario,
  edits: Edits | null,
  as: Pick<Kept, 'id' | 'link' | 'opened'>,
): Promise<void> {
  setNotice(null)
  save(run, as.id !== idOf(run))
  Object.assign(keptOf(run), as, { otherId: newId(), savedJournal: null })
  newPlace(as.id, edits === null ? as.link : null)
  return run.open(scenario, edits)
}

/** Opens what was kept, as it was left. False if it cannot be read; then it stays where it is. */
export function openKept(run: Run, kept: Work | Visited): boolean {
  const read = readJournal(kept.journal, kept.view)
  if (!read.ok) {
    say(`This browser kept your work, but the page cannot read it. ${read.sentence}`, 'bad')
    return false
  }
  const { edited, playing, strayed } = { edited: true, playing: false, strayed: null, ...kept }
  const { id, link, journal } = kept
  const [opened = ''] = journal.split('\n', 1)
  void replace(run, read.edits.scenario, edited ? read.edits : null, { id, link, opened })
  run.state.setState({ playing, strayed })
  return true
}

/** Keeps what is open: an unchanged scenario as long as the tab is there, the viewer's own work for good. */
export function save(run: Run, left = false): void {
  const kept = keptOf(run)
  const { scenario, steps, edited, playing, strayed } = run.state.getState()
  const { id, link, opened } = kept
  kept.savedAt = Math.max(Date.now(), kept.savedAt + 1)
  const work: Work = {
    id,
    name: scenario.name,
    servers: scenario.servers,
    acts: scenario.script.length,
    savedAt: kept.savedAt,
    link,
    left,
    view: viewNow(run),
    journal: journalOf(opened, steps),
  }
  remember({ ...work, edited, playing, strayed })
  if (!edited) return
  if (left) lasting.remove(IN_PROGRESS)
  else lasting.set(IN_PROGRESS, JSON.stringify({ id, savedAt: work.savedAt, view: work.view }))
  const hasEdits = left || work.journal !== kept.savedJournal
  kept.savedJournal = work.journal
  void watchSave(id, shelf.save(work, kept.otherId, { hasEdits })).then((saved) => onSaved(run, work, saved))
}

function onSaved(run: Run, work: Work, { id, problem }: Saved): void {
  const kept = keptOf(run)
  if (id !== work.id && kept.id === work.id) {
    Object.assign(kept, { id, otherId: newId() })
    takePlace(id, null)
    say('Another tab has changed this work too. Both are kept under Scenarios.')
  }
  if (problem === null && work.left) sayKept(run, { ...work, id })
}

function sayKept(run: Run, { id, name }: Work): void {
  const goBack = () => void openEarlier(run, id)
  say(`Your work ‘${titleOf(name)}’ is kept under Scenarios.`, 'plain', { label: 'Back to it', run: goBack })
}

const watchSave = createSaveWatcher(shelf, saveWorkAsFile)

async function saveWorkAsFile(id: string): Promise<void> {
  const work = await shelf.find(id)
  const read = work === null ? null : readJournal(work.journal, work.view)
  if (read?.ok === true) saveAsFile(read.edits.scenario)
}

/** All saved scenarios except the open one. If storage is slow, the list is partial and `onLate` gets the full one. */
export async function earlierWorks(
  run: Run,
  onLate?: (contents: Contents<Work>) => void,
): Promise<Contents<Work>> {
  const withoutOpen = (all: Contents<Work>) => ({
    ...all,
    works: all.works.filter(({ id }) => id !== idOf(run)),
  })
  return withoutOpen(await shelf.all((all) => onLate?.(withoutOpen(all))))
}

export async function openEarlier(run: Run, id: string): Promise<boolean> {
  const work = await shelf.find(id)
  return work !== null && openKept(run, work)
}

/** Deletes saved work. Resolves to false, after a warning, if storage rejects the deletion. */
export function forgetWork(id: string): Promise<boolean> {
  forget(id)
  return watchDeletion(shelf.remove(id))
}

/** Undoes `forgetWork`. */
export const putBack = ({ id }: Work): void => void watchSave(id, shelf.restore(id))
