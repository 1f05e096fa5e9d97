import { vi } from 'vitest'

/** Stubs `location`, `history` and `addEventListener` with an in-memory session history. */
export function stubBrowserHistory(): void {
  const events = new EventTarget()
  let entry: { hash: string; state: unknown } = { hash: '', state: null }
  const earlier: (typeof entry)[] = []
  const replaceState = (state: unknown, _: string, url: string) => {
    entry = { hash: new URL(url, 'https://example.org').hash, state }
  }
  const pushState: typeof replaceState = (...args) => {
    earlier.push(entry)
    replaceState(...args)
  }
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events))
  vi.stubGlobal('location', {
    pathname: '/',
    search: '',
    get href() {
      return `https://example.org/${entry.hash}`
    },
    get hash() {
      return entry.hash
    },
    set hash(fragment) {
      pushState(null, '', fragment)
      events.dispatchEvent(new Event('popstate'))
    },
  })
  vi.stubGlobal('history', {
    replaceState,
    pushState,
    get state() {
      return entry.state
    },
    back() {
      entry = earlier.pop() ?? entry
      events.dispatchEvent(new Event('popstate'))
    },
  })
}
