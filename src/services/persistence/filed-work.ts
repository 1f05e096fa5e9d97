// Remembers which versions of the user's work are in a file: one that was saved or opened, or a backup.

import { Hasher } from '#core/base/hash.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { toList } from '../storage/merges.ts'
import { declareStored } from '../storage/stored-value.ts'

/** The hashes of those texts, oldest first. */
const storedHashes = declareStored({ key: 'whitewater.filed-lessons', parse: toList })
const MAX_HASHES = 1000

/** A counter to subscribe to. It increases whenever this tab marks a text. */
export const filedWorkStore = createErrorIsolatingStore({ changeCount: 0 })

const hash = (text: string): number => new Hasher().string(text).value()

/** Whether a text, such as a lesson's Markdown or a program, is in a file exactly as it is. */
export const isInFile = (text: string): boolean => storedHashes.get().includes(hash(text))

/** Records that these texts are in a file. */
export function markInFile(texts: readonly string[]): void {
  const added = texts.map(hash)
  const hashes = [...storedHashes.get().filter((other) => !added.includes(other as number)), ...added]
  storedHashes.set(hashes.slice(-MAX_HASHES))
  filedWorkStore.setState(({ changeCount }) => ({ changeCount: changeCount + 1 }))
}
