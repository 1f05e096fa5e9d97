import { MAX_SERVER_NAME_LENGTH } from '#core/base/ids.ts'

/**
 * Returns display names for a trace's servers. "2" becomes "S2", short names are kept, and long ones lose
 * their common prefix. If they are still too long, the servers are numbered.
 */
export function shortenServerNames(names: readonly string[]): string[] {
  const short = names.every(fits) ? names : withoutCommon(names)
  return names.map((_, i) => {
    const name = short[i] ?? ''
    if (/^\d+$/.test(name)) return `S${name}`
    return short.every(fits) && name !== '' ? name : `S${i + 1}`
  })
}

const fits = (name: string): boolean => name.length <= MAX_SERVER_NAME_LENGTH

/** `node-1`, `node-2` → `1`, `2` */
function withoutCommon(names: readonly string[]): readonly string[] {
  const [first = ''] = names
  let start = 0
  while (start < first.length && names.every((name) => name[start] === first[start])) start++
  // Do not split a number: 10 and 11 must not become 0 and 1.
  while (start > 0 && /\d/.test(first[start - 1] ?? '')) start--
  return names.map((name) => name.slice(start))
}
