import { MAX_SERVER_NAME_LENGTH } from '#core/base/ids.ts'

/**
 * Returns display names for a trace's servers. "2" becomes "S2", short names are kept, and long ones lose
 * their common prefix. If they are still too long, the servers are numbered.
 */
export function shortenServerNames(names: readonly string[]): string[] {
  const shortNames = names.every(fits) ? names : withoutCommonPrefix(names)
  return names.map((_, i) => {
    const name = shortNames[i] ?? ''
    if (/^\d+$/.test(name)) return `S${name}`
    return shortNames.every(fits) && name !== '' ? name : `S${i + 1}`
  })
}

const fits = (name: string): boolean => name.length <= MAX_SERVER_NAME_LENGTH

/** `node-1`, `node-2` → `1`, `2` */
function withoutCommonPrefix(names: readonly string[]): readonly string[] {
  const [first = ''] = names
  let prefixLength = 0
  while (prefixLength < first.length && names.every((name) => name[prefixLength] === first[prefixLength]))
    prefixLength++
  // Do not split a number: 10 and 11 must not become 0 and 1.
  while (prefixLength > 0 && /\d/.test(first[prefixLength - 1] ?? '')) prefixLength--
  return names.map((name) => name.slice(prefixLength))
}
