import type { View } from '../core/scenario/scenario.ts'
import type { Run } from '../engine/client/run/run.ts'
import { recallWhatIf } from '../features/what-if/state/remember.ts'
import { idOf, openEarlier, openKept, save } from '../services/persistence/current.ts'
import { titleOf } from '../services/persistence/names.ts'
import { takeOver } from '../services/persistence/old-works.ts'
import { progress, syncProgress } from '../services/persistence/progress.ts'
import { isBehind, shelf, type Work } from '../services/persistence/shelf.ts'
import {
  BESIDE,
  recall,
  rememberPresenting,
  tab,
  takePlace,
  wasPresenting,
} from '../services/persistence/tab.ts'
import { STORAGE_TIMEOUT_MS, withTimeout } from '../services/persistence/timeout.ts'
import { IN_PROGRESS, idHere, isLink, opensFresh } from '../services/routing/opens-fresh.ts'
import { placeIn } from '../services/routing/routes.ts'
import { openBeside, openLink } from '../services/sharing/share.ts'
import { lasting } from '../services/storage/safe-storage.ts'
import { isPresenting, page, say, setNotice, startPresenting } from '../services/ui-state/page.ts'

/** How long startup waits for a saved scenario before it continues without it. */
const STARTUP_TIMEOUT_MS = 1000

/**
 * Opens what was open here before a reload, what the address names, or the work in progress, and keeps the viewer's work
 * from then on. Called once, before or after the engine is started; it waits for neither.
 */
export async function begin(run: Run): Promise<void> {
  const here = idHere()
  const { hash } = location
  const isFresh = opensFresh()
  if (isFresh) takePlace(idOf(run), hash)
  if (wasPresenting()) startPresenting()
  keepSaving(run)
  watchProgress()
  addEventListener('popstate', () => void follow(run))
  if (!isFresh) return openFirst(run, here, hash)
  // After a crash of the browser there may be work all the same. To make a new database would delay each first visit.
  void openFirst(run, here, hash)
}

/** Each edit is written at once: there is no moment at which a crash could take it. */
function keepSaving(run: Run): void {
  run.state.subscribe(({ edited, steps }, before) => {
    if (!edited || steps === before.steps) return
    // A link in the address no longer tells what is shown.
    if (isLink(location.hash)) takePlace(idOf(run), null)
    save(run)
  })
  addEventListener('pagehide', () => save(run))
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') save(run)
  })
  page.subscribe((state, before) => {
    if (isPresenting(state) !== isPresenting(before)) rememberPresenting(isPresenting(state))
  })
}

function watchProgress(): void {
  addEventListener('storage', syncProgress)
  addEventListener('pageshow', syncProgress)
  progress.subscribe(({ hasUnsaved }, before) => {
    if (hasUnsaved && !before.hasUnsaved)
      say('Your progress could not be saved because this browser’s storage is full or turned off.')
  })
}

/** What was tried beside this scenario before a reload, or else the other scenario that its link holds. */
async function openOther(): Promise<void> {
  const isHere = placeIn(location.hash).kind === 'cluster'
  if (isHere && tab.get(BESIDE) !== null && recallWhatIf()) return
  await openBeside(location.hash)
}

async function openFirst(run: Run, here: string | null, hash: string): Promise<void> {
  try {
    if (here !== null && (await openPlace(run, here))) return await openOther()
    await openLinkOrWork(run, isLink(hash) ? hash : null)
  } catch {
    say('The page could not open what was here before. Look for it under Scenarios.', 'bad')
  } finally {
    // Whoever has gone on to a link meanwhile gets what it names (follow).
    if (idHere() === null && location.hash === hash) takePlace(idOf(run), hash)
  }
}

/** Follows the viewer through the tab's history, and to a link that is put into the address. */
async function follow(run: Run): Promise<void> {
  const id = idHere()
  const { hash } = location
  if (id === idOf(run)) return
  if (id !== null && (await openPlace(run, id))) return
  const isWanted = () => idHere() === id && location.hash === hash
  if (isLink(hash) && (await openLink(run, hash, isWanted))) return
  if (isWanted()) takePlace(idOf(run), hash)
}

/** Opens what was open at a place in the tab's history. False if nothing is known of it. */
async function openPlace(run: Run, id: string): Promise<boolean> {
  const here = recall(id)
  // The browser may have crashed since, or another tab gone on with the same work.
  const lookup = here?.edited === false ? Promise.resolve(null) : shelf.find(id)
  const newer = lookup.then((kept) => (here === null || isBehind(here, kept) ? kept : null))
  const kept = await withTimeout(newer, STARTUP_TIMEOUT_MS, () => {
    void newer.then((late) => late !== null && offerSaved(run, late))
    return null
  })
  const latest = kept ?? here
  // The viewer may have gone on meanwhile.
  return idHere() !== id || (latest !== null && openKept(run, latest))
}

/** A link goes before the work in progress, unless that is what became of this very link. */
async function openLinkOrWork(run: Run, link: string | null): Promise<void> {
  const initialId = idOf(run)
  const lookup = takeOver(lasting, shelf).then(() => shelf.inProgress())
  const work = await withTimeout(lookup, STARTUP_TIMEOUT_MS, () => undefined)
  const showsLink =
    link !== null && work?.link !== link && (await openLink(run, link, () => location.hash === link))
  const shownId = showsLink ? idOf(run) : initialId
  const onFound = (found: Work | null) => {
    if (found === null || found.id === idOf(run) || (showsLink && found.link !== link)) return
    // Never replace something that the user has edited or opened in the meantime.
    const hasNavigated = idOf(run) !== shownId || (isLink(location.hash) && location.hash !== link)
    if (hasNavigated || run.state.getState().edited) offerSaved(run, found)
    else resume(run, found, link)
  }
  if (work !== undefined) return onFound(work)
  const isExpected = location.hash === '' && lasting.get(IN_PROGRESS) !== null
  if (isExpected)
    void withTimeout(lookup, STORAGE_TIMEOUT_MS, () => page.getState().notice ?? say(NOT_LOADED))
  void lookup.then(onFound)
}

const NOT_LOADED = 'Your saved work has not loaded yet because this browser’s storage is not responding.'

function offerSaved(run: Run, { id, name }: Work): void {
  say(`Your saved work ‘${titleOf(name)}’ is now available.`, 'plain', {
    label: 'Open',
    run: () => void openEarlier(run, id),
  })
}

function resume(run: Run, work: Work, link: string | null): void {
  const { notice } = page.getState()
  const left = leftAt()
  const hasMoved = left?.id === work.id && left.savedAt > work.savedAt
  // The position is stored separately. If it is damaged, the work itself can still be opened.
  const isOpen = (hasMoved && openKept(run, { ...work, view: left.view })) || openKept(run, work)
  if (!isOpen) return
  if (notice?.text !== NOT_LOADED) setNotice(notice)
  if (link !== null && work.link === link) {
    say('You changed this scenario after you opened the link.', 'plain', {
      label: 'Open the link as it was',
      run: () => void openLink(run, link),
    })
  }
}

/** Where the viewer was when the page was closed: nothing else is written as fast then. */
function leftAt(): { readonly id: unknown; readonly savedAt: number; readonly view: View } | null {
  try {
    return JSON.parse(lasting.get(IN_PROGRESS) ?? 'null')
  } catch {
    return null
  }
}
