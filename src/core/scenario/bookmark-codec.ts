// Links, files and saved work hold a bookmark's stage and telling in one string:
// - `store`: stepping, which follows the selected server.
// - `S2/store` and `any/store`: stepping that followed S2, or the story's own choice.
// - `main/store`: Auto speed, where the stage may be part of a summary.
// - `main-2/store`, `S2-2/store`: the same caption two beats later. Auto speed left those out while a click was waiting.
//
// A stage is spelled as in `STAGES`, such as `backUp`, and is left out where the position says enough. If it is unknown or
// does not occur there, the scenario opens at its event, and a link says so. Version 1.5 does so for `main-2/event`.

import { serverId } from '../base/ids.ts'
import { isJsonObject } from '../base/json.ts'
import type { Bookmark } from './bookmark.ts'
import { STAGES } from './stages.ts'

/** A bookmark, or an object that contains its fields, in the stored format. */
export type Encoded<T extends Bookmark> = Omit<T, 'stage' | 'telling'> & {
  readonly stage?: string | undefined
}

/** Returns a bookmark in the stored format. Any other fields are kept. */
export function encodeBookmark<T extends Bookmark>({ stage, telling, ...fields }: T): Encoded<T> {
  if (stage === undefined) return fields
  if (telling === undefined) return { ...fields, stage }
  const followed = telling.selected === null ? 'any' : `S${telling.selected}`
  const untold = telling.untoldCount === undefined ? '' : `-${telling.untoldCount}`
  return { ...fields, stage: `${telling.level === 'main' ? 'main' : followed}${untold}/${stage}` }
}

/**
 * Reverses `encodeBookmark`, and leaves a decoded bookmark as it is. It does not validate: whatever has no string for a
 * stage is returned unchanged.
 */
export function decodeBookmark(value: unknown): unknown {
  if (!isJsonObject(value) || typeof value['stage'] !== 'string') return value
  const [, prefix, untold, name = value['stage']] =
    /^(main|any|S[1-9])(?:-(\d{1,6}))?\/(.*)/.exec(value['stage']) ?? []
  const stage = STAGES.find((known) => known === name) ?? 'unknown'
  if (prefix === undefined) return { ...value, stage }
  const selected = prefix.startsWith('S') ? serverId(Number(prefix.slice(1))) : null
  const level = prefix === 'main' ? 'main' : 'detail'
  return { ...value, stage, telling: { level, selected, ...(untold && { untoldCount: Number(untold) }) } }
}
