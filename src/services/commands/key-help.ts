import type { Combination, KeyName } from './keys.ts'

/** What the list of keys says of one. */
export interface KeyHelp {
  readonly group: KeyGroup
  readonly does: string
}

export type KeyGroup = 'Time' | 'Servers' | 'Stage' | 'Page' | 'Present mode'

/** What a clicker or keyboard does before an audience instead; every way to press it, as it is written on the keys. */
export const HALL_HELP: readonly { readonly ways: readonly (readonly string[])[]; readonly does: string }[] =
  [
    { ways: [['Page ↓'], ['Space']], does: 'Show the answer, or go on to the next stop' },
    { ways: [['Page ↑']], does: 'Back, also from what you tried' },
    { ways: [['12', 'Enter']], does: 'Go to stop 12' },
    { ways: [['B'], ['.']], does: 'Black screen, until any key' },
  ]

export const KEY_HELP: Readonly<Record<KeyName, KeyHelp>> = {
  play: { group: 'Time', does: 'Play or pause' },
  'next event': { group: 'Time', does: 'Next event' },
  'last event': { group: 'Time', does: 'Previous event' },
  'next beat': { group: 'Time', does: 'Next main event' },
  'last beat': { group: 'Time', does: 'Previous main event' },
  slower: { group: 'Time', does: 'Slower' },
  faster: { group: 'Time', does: 'Faster' },
  start: { group: 'Time', does: 'Go to the start' },
  end: { group: 'Time', does: 'Go to the latest moment' },
  select: { group: 'Servers', does: 'Select a server' },
  crash: { group: 'Servers', does: 'Crash or restart it' },
  'time out': { group: 'Servers', does: 'Make it start an election' },
  isolate: { group: 'Servers', does: 'Isolate it, or heal all links' },
  'select tool': { group: 'Stage', does: 'Put the tool away' },
  partition: { group: 'Stage', does: 'Draw a partition' },
  members: { group: 'Stage', does: 'Change the members' },
  heal: { group: 'Stage', does: 'Heal the network' },
  command: { group: 'Stage', does: 'Send a client command' },
  undo: { group: 'Page', does: 'Undo' },
  redo: { group: 'Page', does: 'Redo' },
  rules: { group: 'Page', does: 'Open the rules' },
  find: { group: 'Page', does: 'Find a violation' },
  present: { group: 'Page', does: 'Enter or leave present mode' },
  join: { group: 'Page', does: 'Show a QR code of this moment' },
  picture: { group: 'Page', does: 'Save a picture or film' },
  keys: { group: 'Page', does: 'Show this list' },
  leave: { group: 'Page', does: 'Close a tool, a selection or a dialog' },
}

const CAPS: Readonly<Record<string, string>> = {
  ' ': 'Space',
  ArrowRight: '→',
  ArrowLeft: '←',
  PageDown: 'Page ↓',
  PageUp: 'Page ↑',
  Escape: 'Esc',
}

/** What is written on the keys: `['Shift', '→']`. */
export function caps({ key, shift, ctrl }: Combination, mac: boolean): string[] {
  const cap = CAPS[key] ?? (key.length === 1 ? key.toUpperCase() : key)
  return [...(ctrl ? [mac ? '⌘' : 'Ctrl'] : []), ...(shift ? ['Shift'] : []), cap]
}
