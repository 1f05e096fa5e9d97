import { type KeyName, keyPressed } from '../../services/commands/keys.ts'

const OF_TIME: readonly KeyName[] = [
  'play',
  'next event',
  'last event',
  'next beat',
  'last beat',
  'slower',
  'faster',
  'start',
  'end',
  'select',
  'leave',
  'present',
]

/** A recorded run cannot be changed: keys that do so mean nothing here. */
export function isOfEdits(event: KeyboardEvent): boolean {
  const name = keyPressed(event)
  return name !== null && !OF_TIME.includes(name)
}
