import { revealed } from '../../core/base/visible.ts'
import type { Command } from '../../core/raft/commands.ts'

export type Parsed =
  { readonly ok: true; readonly command: Command } | { readonly ok: false; readonly sentence: string }

const MOST_CHARACTERS = 16
/** Checked first, because `ARROW` takes quadratic time and error messages quote the input. */
const MAX_COMMAND_LENGTH = 1000
const ARROW = /^([^=←\s]+?)\s*(?:=|<-|←)\s*(\S+)$/u

/** Reads the text of the command box. */
export function parseCommand(text: string): Parsed {
  if (text.length > MAX_COMMAND_LENGTH)
    return no(`This command is too long. Keys and values have at most ${MOST_CHARACTERS} characters.`)
  const [verb = '', ...words] = text.trim().split(/\s+/)
  switch (verb.toLowerCase()) {
    case '':
      return no('Type a command, for example put x 3.')
    case 'put':
    case 'set':
      return withWords(words, 2, 'put needs a key and a value: put x 3.', ([key, value]) => ({
        kind: 'Put',
        key,
        value,
      }))
    case 'get':
      return withWords(words, 1, 'get needs one key: get x.', ([key]) => ({ kind: 'Get', key }))
    case 'del':
    case 'delete':
      return withWords(words, 1, 'delete needs one key: delete x.', ([key]) => ({
        kind: 'Delete',
        key,
      }))
    case 'cas':
      return withWords(
        words,
        3,
        'cas needs a key, the expected value and the new value: cas x 3 5.',
        ([key, expected, value]) => ({ kind: 'CompareAndSet', key, expected, value }),
      )
    default:
      return withArrow(text.trim(), verb)
  }
}

function withArrow(text: string, verb: string): Parsed {
  const [, key = '', value = ''] = ARROW.exec(text) ?? []
  if (key === '') return no(`There is no command “${verb}”. Try put x 3, get x, delete x or cas x 3 5.`)
  return withWords([key, value], 2, '', ([k, v]) => ({ kind: 'Put', key: k, value: v }))
}

type Words = readonly [string, string, string]

function withWords(
  words: readonly string[],
  count: number,
  usage: string,
  make: (words: Words) => Command,
): Parsed {
  if (words.length !== count) return no(usage)
  for (const word of words) {
    if ([...word].length > MOST_CHARACTERS)
      return no(`“${word}” has more than ${MOST_CHARACTERS} characters.`)
    if (revealed(word) !== word) return no(`“${revealed(word)}” contains an invisible character.`)
  }
  const [first = '', second = '', third = ''] = words
  return { ok: true, command: make([first, second, third]) }
}

const no = (sentence: string): Parsed => ({ ok: false, sentence })
