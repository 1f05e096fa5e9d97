import { declareStored } from './stored-value.ts'
// The only code that writes to the browser's history. Browsers limit such writes: WebKit throws after 100 in 30 s,
// Firefox also throws, and Chromium ignores them. So a write that comes too fast, or is refused, waits, and
// `readEntry` answers as if it had happened.
//
// What waits is kept in sessionStorage, under the `stamp` that each write leaves in an entry's state. It therefore
// applies only to its own entry, and still does when a reload or Forward returns there.
//
// If a write comes just as a reload begins, Chromium loads the address from before it, without any state. So a page
// also hands its last entry to the one that reloads it.

/** An entry of the browser's history. */
export interface HistoryEntry {
  /** The absolute URL. */
  readonly href: string
  readonly state: History['state']
}

/** After a burst, writes keep this distance. That makes 80 in 30 s, which leaves room for those that cannot wait. */
const WRITE_INTERVAL_MS = 600
const BURST_WRITES = 30

/** What the browser's current entry should hold, followed by any entries that are yet to be pushed. */
const unwritten = declareStored({
  key: 'whitewater.unwritten.',
  isPerTab: true,
  parse: (json) => json as readonly HistoryEntry[] | null,
})
/** The time at which a full burst is allowed again. Each write postpones it. */
let restedAt = 0
/** Set while a write waits. */
let timer: ReturnType<typeof setTimeout> | undefined
/** The key of what waits for an entry that has no stamp. Only its address identifies it, so leaving it drops that. */
let unstampedKey: string | undefined

const getStamp = (): number | undefined => globalThis.history?.state?.stamp
const getKey = (): string => `${getStamp()} ${globalThis.location?.href}`

const readUnwritten = () => unwritten.get(getKey())

const listEntries = (): readonly HistoryEntry[] =>
  readUnwritten() ?? [{ href: location.href, state: globalThis.history?.state }]

/** The key of the entries with which the previous page ended. */
const LAST_KEY = 'last'

// This precedes any reading of the address. Frames are left out, because they share sessionStorage.
if (globalThis.window !== undefined && window.parent === window.self) {
  const last = unwritten.get(LAST_KEY)
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  unwritten.remove(LAST_KEY)
  if (last !== null && load?.type === 'reload') writeLater(last)
  addEventListener('pagehide', ({ persisted }) => persisted || unwritten.set(listEntries(), LAST_KEY))
}

/** Returns the current entry, with every write so far. Use it instead of `location.hash` and `history.state`. */
export const readEntry = (): HistoryEntry => listEntries().at(-1) as HistoryEntry

/** Returns the current entry's fragment, like `location.hash`. It is empty outside a browser. */
export function readHash(): string {
  const entry = readUnwritten()?.at(-1)
  return entry === undefined ? (globalThis.location?.hash ?? '') : entry.href.replace(/^[^#]*(#$)?/, '')
}

/**
 * Changes the current entry's address, state or both. Never throws.
 * @param isUrgent Whether to skip the wait, as when the browser itself is about to read the address.
 */
export function replaceEntry(changes: Partial<HistoryEntry>, { isUrgent = false } = {}): void {
  const entries = listEntries().with(-1, { ...readEntry(), ...changes })
  const isBurstOver = restedAt - performance.now() > (BURST_WRITES - 1) * WRITE_INTERVAL_MS
  const canWait = !isUrgent && getStamp() !== undefined
  if (canWait && (isBurstOver || timer !== undefined)) writeLater(entries)
  else write(entries)
}

/** Adds an entry after the current one. Never throws. */
export function pushEntry(entry: HistoryEntry): void {
  const unwritten = readUnwritten()
  if (unwritten !== null) write([...unwritten, entry])
  else if (!tryWrite('pushState', entry)) writeLater([readEntry(), entry])
}

/** Goes back by `count` entries. A `popstate` event follows, even if the browser never got those entries. */
export function goBack(count = 1): void {
  flushEntries()
  const entries = listEntries()
  const unpushedCount = entries.length - 1
  if (unpushedCount > 0) writeLater(entries.slice(0, Math.max(1, entries.length - count)))
  if (count > unpushedCount) history.go(unpushedCount - count)
  else setTimeout(() => dispatchEvent(new Event('popstate')))
}

/** Writes whatever waits for the current entry. Returns false if the browser refuses. */
export function flushEntries(): boolean {
  clearTimeout(timer)
  timer = undefined
  const entries = readUnwritten()
  return entries === null || write(entries)
}

/** Call it when the page starts. It gets a full burst, and takes up what waited before a reload. */
export function notePageStart(): void {
  restedAt = 0
  flushEntries()
}

/** Call it first on `popstate`. */
export function noteArrival(): void {
  if (unstampedKey !== undefined && unstampedKey !== getKey()) unwritten.remove(unstampedKey)
  flushEntries()
}

/** Writes the first of `entries` to the current entry, and pushes the others. Returns false if some have to wait. */
function write(entries: readonly HistoryEntry[]): boolean {
  for (const [i, entry] of entries.entries()) {
    const key = getKey()
    if (!tryWrite(i === 0 ? 'replaceState' : 'pushState', entry)) {
      writeLater(entries.slice(Math.max(0, i - 1)))
      return false
    }
    unwritten.remove(key)
  }
  return true
}

function writeLater(entries: readonly HistoryEntry[]): void {
  unwritten.set(entries, getKey())
  if (getStamp() === undefined) unstampedKey = getKey()
  timer ??= setTimeout(flushEntries, WRITE_INTERVAL_MS)
}

function tryWrite(method: 'replaceState' | 'pushState', { state, href }: HistoryEntry): boolean {
  const stamp = Math.random()
  try {
    history[method]({ ...state, stamp }, '', href)
  } catch {
    return false
  }
  const now = performance.now()
  restedAt = Math.min(Math.max(restedAt, now) + WRITE_INTERVAL_MS, now + BURST_WRITES * WRITE_INTERVAL_MS)
  return getStamp() === stamp
}
