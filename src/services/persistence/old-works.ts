import type { Store } from '../storage/safe-storage.ts'
import { say } from '../ui-state/page.ts'
import { newId } from './chance.ts'
import { OLD_CURRENT } from './opens-fresh.ts'
import { isWork, type Shelf } from './shelf.ts'

const OLD_SHELF = 'whitewater.shelf'

/** Takes over what was kept in localStorage before there were journals. It goes from there once the shelf has it. */
export async function takeOver(store: Store, shelf: Shelf): Promise<void> {
  for (const key of [OLD_SHELF, OLD_CURRENT]) {
    const text = store.get(key)
    if (text === null) continue
    const entries = entriesIn(text).map((entry) => ({ entry, work: asWork(entry, key === OLD_SHELF) }))
    const kept = await Promise.all(
      entries.map(async ({ entry, work }) =>
        isWork(work)
          ? (await shelf.save(work, newId())).problem === null
          : shelf.putAside({ id: newId(), entry }),
      ),
    )
    if (kept.every(Boolean)) store.remove(key)
    if (!entries.every(({ work }) => isWork(work)))
      say('The page cannot read some of your earlier work. It stays under Scenarios.', 'bad')
  }
}

function entriesIn(text: string): readonly unknown[] {
  try {
    const found: unknown = JSON.parse(text)
    return Array.isArray(found) ? found : [found]
  } catch {
    return [text]
  }
}

/** An old work held a file: that is a journal without a step. */
function asWork(entry: unknown, left: boolean): unknown {
  const { file, ...rest } = (entry ?? {}) as Record<string, unknown>
  try {
    const { script, view } = JSON.parse(String(file))
    return { ...rest, left, acts: script.length, view, journal: file }
  } catch {
    return null
  }
}
