import { type Address, nameOf } from '../../../core/base/ids.ts'

/** Prefixes a numeric server name with `S`, and leaves other names unchanged. */
export const formatTraceServerName = (name: string): string => (/^\d+$/.test(name) ? `S${name}` : name)

/** Replaces the positional names S1, S2, … in `text` with the names that the trace uses. */
export function substituteServerNames(text: string, names: readonly string[]): string {
  const replacements = new Map(
    names.map((name, i) => [nameOf((i + 1) as Address), formatTraceServerName(name)]),
  )
  return text.replace(/\b[SC]\d+\b/g, (address) => replacements.get(address) ?? address)
}
