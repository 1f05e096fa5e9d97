/**
 * Returns the target of a `#/join/…` fragment, which QR codes on printed handouts and slides still contain. Any
 * other fragment is returned unchanged.
 * @example unwrapJoinLink('#/join/learn/two-leaders/3') === '#/learn/two-leaders/3'
 */
export function unwrapJoinLink(fragment: string): string {
  const path = /^#\/join\/(.*)$/s.exec(fragment)?.[1]
  if (path === undefined) return fragment
  const isEncodedScenario = /^w\d/.test(path)
  return isEncodedScenario ? `#${path}` : `#/${path}`
}
