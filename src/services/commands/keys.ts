/**
 * A key with its modifiers, such as `x`, `Space`, `Shift+ArrowRight` or `Control+Shift+z`. Keys are named as in
 * `KeyboardEvent.key`, with letters in lower case. `Control` also matches ⌘.
 */
export type Shortcut = string

type KeyPress = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'> & {
  readonly code?: string
}

/** Whether a shortcut is a letter, digit or symbol without modifiers. Users can turn these off (WCAG 2.1.4). */
export const isSingleKeyShortcut = (shortcut: Shortcut): boolean => /^[!-~]$/.test(shortcut)

/** Returns the shortcut that was pressed, or null for Alt combinations, which are left to the browser. */
export function shortcutFromKeyEvent(event: KeyPress): Shortcut | null {
  const { key, shiftKey, ctrlKey, metaKey, altKey } = event
  // Many layouts type symbols such as `[` with Option or AltGr. Windows reports AltGr as Ctrl+Alt.
  if (altKey) return !metaKey && isSingleKeyShortcut(key) && !/[a-z\d]/i.test(key) ? key : null
  const control = ctrlKey || metaKey
  // Shift is ignored for plain characters: `?` needs it on some layouts and not on others.
  const shift = shiftKey && (control || key.length > 1)
  const name = key === ' ' ? 'Space' : key.length === 1 ? toLatinCharacter(event) : key
  return `${control ? 'Control+' : ''}${shift ? 'Shift+' : ''}${name}`
}

/**
 * Returns the character that was typed, in lower case. If the layout has put something else on the key of a Latin letter,
 * a digit or the period, as Russian and French do, returns what a US keyboard has there. A clicker sends those keys.
 */
function toLatinCharacter({ key, code = '', shiftKey }: KeyPress): string {
  const letter = /^Key([A-Z])$/.exec(code)?.[1]
  if (letter !== undefined && !isSingleKeyShortcut(key)) return letter.toLowerCase()
  const symbol = code === 'Period' ? '.' : /^Digit(\d)$/.exec(code)?.[1]
  return symbol !== undefined && !shiftKey && !/[a-z]/i.test(key) ? symbol : key.toLowerCase()
}

/** Whether a key only modifies others. On a French keyboard, Shift comes before a digit or a period. */
export const isModifierKey = (key: string): boolean =>
  /^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/.test(key)

const KEY_NAMES = { Control: 'Ctrl', ArrowRight: '→', ArrowLeft: '←', Escape: 'Esc' }

const displayNames = (shortcut: Shortcut, names: Readonly<Record<string, string>>): string[] =>
  shortcut.split('+').map((key) => names[key] ?? (key.length === 1 ? key.toUpperCase() : key))

/** Returns what is printed on each key of a shortcut, such as `['Shift', '→']`. */
export const getKeyCapLabels = (shortcut: Shortcut, mac: boolean): string[] =>
  displayNames(shortcut, { ...KEY_NAMES, PageDown: 'Page ↓', PageUp: 'Page ↑', ...(mac && { Control: '⌘' }) })

/** Formats a shortcut for a button or tooltip, such as `Ctrl+Z`. */
export const formatShortcut = (shortcut: Shortcut): string =>
  displayNames(shortcut, { ...KEY_NAMES, Enter: '↵' }).join('+')
