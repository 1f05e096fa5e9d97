/** Says that work is in progress, and where the viewer was in it. */
export const IN_PROGRESS = 'whitewater.open'
/** Where the work in progress was kept before there were journals. */
export const OLD_CURRENT = 'whitewater.current'

/** Where the library's scenarios have their addresses (library-address.ts). */
export const LIBRARY_ADDRESS = '#/scenario/'

/** Whether an address's fragment names a scenario. All others that begin with `#/` name other pages. */
export const isLink = (fragment: string): boolean =>
  fragment.length > 1 && (!fragment.startsWith('#/') || fragment.startsWith(LIBRARY_ADDRESS))

/** What belongs to the present place in the tab's history; `null` where nothing was opened yet. */
export function idHere(): string | null {
  const id: unknown = history.state?.whitewater
  return typeof id === 'string' ? id : null
}

/** Whether the page opens with a fresh cluster: nothing was open here, the address names nothing else, and nothing was left. */
export function opensFresh(): boolean {
  if (
    idHere() !== null ||
    /^#\/(learn|board|trace|lectures|talk|join|speaker|handout)/.test(location.hash) ||
    isLink(location.hash)
  )
    return false
  try {
    return [IN_PROGRESS, OLD_CURRENT].every((key) => localStorage.getItem(key) === null)
  } catch {
    // The browser lets nothing be kept.
    return true
  }
}
