/**
 * A key with its modifiers, such as `x`, `Space`, `Shift+ArrowRight` or `Control+Shift+z`. Keys are named as
 * in `KeyboardEvent.key`, with letters in lower case. `Control` also matches ⌘.
 */
export type Shortcut = string

type KeyPress = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'> & {
  readonly code?: string
}

/** Matches a single printable ASCII character other than the space. */
const PRINTABLE_ASCII = /^[!-~]$/

/** Whether a shortcut is a letter, digit or symbol without modifiers. Users can turn these off (WCAG 2.1.4). */
export const isSingleKeyShortcut = (shortcut: Shortcut): boolean => PRINTABLE_ASCII.test(shortcut)

/**
 * Returns the shortcut that was pressed, or `null` to leave it to the browser, as for most Alt combinations. The name
 * works across keyboard layouts.
 */
export function shortcutFromKeyEvent(event: KeyPress): Shortcut | null {
  const { key, shiftKey, ctrlKey, metaKey, altKey } = event
  if (altKey) {
    // Many layouts type symbols such as `[` with Option or AltGr, so those count. Windows reports AltGr as
    // Ctrl+Alt.
    const isSymbol = PRINTABLE_ASCII.test(key) && !/[a-z\d]/i.test(key)
    return isSymbol && !metaKey ? key : null
  }
  const hasControl = ctrlKey || metaKey
  const isNamedKey = key.length > 1
  // Shift is ignored for plain characters: `?` needs it on some layouts and not on others.
  const hasShift = shiftKey && (hasControl || isNamedKey)
  return `${hasControl ? 'Control+' : ''}${hasShift ? 'Shift+' : ''}${getKeyName(event)}`
}

function getKeyName(event: KeyPress): string {
  if (event.key === ' ') return 'Space'
  return event.key.length === 1 ? toLatinCharacter(event) : event.key
}

/**
 * Returns the character that was typed, in lower case. Some layouts, such as Russian and French, put other
 * characters on the keys of the Latin letters, the digits or the period. For those keys, it returns what a US
 * keyboard has there, which is also what a presenter's remote means by them.
 */
function toLatinCharacter({ key, code = '', shiftKey }: KeyPress): string {
  const usLetter = /^Key([A-Z])$/.exec(code)?.[1]
  if (usLetter !== undefined && !PRINTABLE_ASCII.test(key)) return usLetter.toLowerCase()
  const usDigitOrPeriod = code === 'Period' ? '.' : /^Digit(\d)$/.exec(code)?.[1]
  const isLatinLetter = /[a-z]/i.test(key)
  if (usDigitOrPeriod !== undefined && !shiftKey && !isLatinLetter) return usDigitOrPeriod
  return key.toLowerCase()
}

/** Whether a key only modifies others. On a French keyboard, typing a digit or a period starts with Shift. */
export const isModifierKey = (key: string): boolean =>
  /^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/.test(key)

const KEY_NAMES = { Control: 'Ctrl', ArrowRight: '→', ArrowLeft: '←', Escape: 'Esc' }

const displayNames = (shortcut: Shortcut, names: Readonly<Record<string, string>>): string[] =>
  shortcut.split('+').map((key) => names[key] ?? (key.length === 1 ? key.toUpperCase() : key))

/** Returns what is printed on each key of a shortcut, such as `['Shift', '→']`. */
export const getKeyCapLabels = (shortcut: Shortcut, isMac: boolean): string[] =>
  displayNames(shortcut, {
    ...KEY_NAMES,
    PageDown: 'Page ↓',
    PageUp: 'Page ↑',
    ...(isMac && { Control: '⌘' }),
  })

/** Formats a shortcut for a button or tooltip, such as `Ctrl+Z`. */
export const formatShortcut = (shortcut: Shortcut): string =>
  displayNames(shortcut, { ...KEY_NAMES, Enter: '↵' }).join('+')
