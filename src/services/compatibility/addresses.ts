// Converts the URL fragments of earlier versions to the current ones, so that old links, bookmarks and
// printed QR codes keep working.

/**
 * Returns the target of a `#/join/…` fragment, which QR codes on printed handouts and slides still contain.
 * Any other fragment is returned unchanged.
 * @example unwrapJoinLink('#/join/learn/two-leaders/3') === '#/learn/two-leaders/3'
 */
export function unwrapJoinLink(fragment: string): string {
  const path = /^#\/join\/(.*)$/s.exec(fragment)?.[1]
  if (path === undefined) return fragment
  // An encoded scenario starts with `w` and its format's version. Unlike a page's path, it has no slash after
  // `#`.
  const isEncodedScenario = /^w\d/.test(path)
  return isEncodedScenario ? `#${path}` : `#/${path}`
}

/** Converts the address of a page that has been renamed or replaced. Any other fragment is returned unchanged. */
export const upgradeAddress = (fragment: string): string =>
  unwrapJoinLink(fragment)
    .replace(/^#\/talk\//, '#/learn/')
    .replace(/^#\/lectures\//, '#/write/')
    .replace(/^#\/lectures$/, '#/teach')
    .replace(/^#\/handout(?=\/|$)/, '#/print')
    .replace(/^#\/learn\/challenges(?:\/\d{1,2})?$/, '#/learn/exercises')
