import { type Address, nameOf } from '../../../core/base/ids.ts'

/** A server of a trace as people write it: `S3` if it has a number, or its own name. */
export const traceName = (name: string): string => (/^\d+$/.test(name) ? `S${name}` : name)

/** Sentences call servers S1, S2 … by their place. This puts the names of a trace in their stead. */
export function withNames(text: string, names: readonly string[]): string {
  const byPlace = new Map(names.map((name, i) => [nameOf((i + 1) as Address), traceName(name)]))
  return text.replace(/\b[SC]\d+\b/g, (address) => byPlace.get(address) ?? address)
}
