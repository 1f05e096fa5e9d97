import { type Address, nameOf } from '../../../core/base/ids.ts'

/** A server of a trace as people write it: `S3` if it has a number, or its own name. */
export const formatTraceServerName = (name: string): string => (/^\d+$/.test(name) ? `S${name}` : name)

/** Sentences call servers S1, S2 … by their place. This puts the names of a trace in their stead. */
export function substituteServerNames(text: string, names: readonly string[]): string {
  const replacements = new Map(
    names.map((name, i) => [nameOf((i + 1) as Address), formatTraceServerName(name)]),
  )
  return text.replace(/\b[SC]\d+\b/g, (address) => replacements.get(address) ?? address)
}
