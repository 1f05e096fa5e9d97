import type { View } from '../../scenario/scenario.ts'
import { placeIn } from '../lesson/place.ts'
import { page, say } from '../page/page.ts'
import type { Run } from '../run/run.ts'
import { idOf, openKept, save } from './current.ts'
import { takeOver } from './old-works.ts'
import { IN_PROGRESS, idHere, isLink, opensFresh } from './opens-fresh.ts'
import { openBeside, openLink } from './share.ts'
import { isBehind, shelf, type Work } from './shelf.ts'
import { lasting } from './storage.ts'
import { BESIDE, recall, rememberPresenting, tab, takePlace, wasPresenting } from './tab.ts'

/**
 * Opens what was open here before a reload, what the address names, or the work in progress, and keeps the viewer's work
 * from then on. Called once, before or after the engine is started; it waits for neither.
 */
export async function begin(run: Run, isShown: Promise<unknown> = Promise.resolve()): Promise<void> {
  const here = idHere()
  const { hash } = location
  const isFresh = opensFresh()
  if (isFresh) takePlace(idOf(run), hash)
  if (wasPresenting()) page.setState({ presenting: true })
  keepSaving(run)
  addEventListener('popstate', () => void follow(run))
  if (!isFresh) return openFirst(run, here, hash)
  // After a crash of the browser there may be work all the same. To make a new database would delay each first visit.
  void isShown.then(() => openFirst(run, here, hash))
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
  page.subscribe(({ presenting }, before) => {
    if (presenting !== before.presenting) rememberPresenting(presenting)
  })
}

/** What was tried beside this scenario before a reload, or else the other scenario that its link holds. */
async function openOther(): Promise<void> {
  const isHere = placeIn(location.hash).kind === 'cluster'
  if (isHere && tab.get(BESIDE) !== null && (await import('../what-if/remember.ts')).recallWhatIf()) return
  await openBeside(location.hash)
}

async function openFirst(run: Run, here: string | null, hash: string): Promise<void> {
  try {
    if (here !== null && (await openPlace(run, here))) return await openOther()
    await takeOver(lasting, shelf)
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
  const kept = here?.edited === false ? null : await shelf.find(id)
  const latest = here === null || (kept !== null && isBehind(here, kept)) ? kept : here
  // The viewer may have gone on meanwhile.
  return idHere() !== id || (latest !== null && openKept(run, latest))
}

/** A link goes before the work in progress, unless that is what became of this very link. */
async function openLinkOrWork(run: Run, link: string | null): Promise<void> {
  const work = await workInProgress()
  const isSame = link !== null && work?.link === link
  if (link !== null && !isSame && (await openLink(run, link))) return
  const { notice } = page.getState()
  // The viewer may have begun something new meanwhile.
  if (work === null || run.state.getState().edited || !openKept(run, work)) return
  page.setState({ notice })
  if (isSame) {
    say('You changed this scenario after you opened the link.', 'plain', {
      label: 'Open the link as it was',
      run: () => void openLink(run, link),
    })
  }
}

async function workInProgress(): Promise<Work | null> {
  const work = await shelf.inProgress()
  if (work === null) return null
  const left = leftAt()
  return left?.id === work.id && left.savedAt > work.savedAt ? { ...work, view: left.view } : work
}

/** Where the viewer was when the page was closed: nothing else is written as fast then. */
function leftAt(): { readonly id: unknown; readonly savedAt: number; readonly view: View } | null {
  try {
    return JSON.parse(lasting.get(IN_PROGRESS) ?? 'null')
  } catch {
    return null
  }
}
