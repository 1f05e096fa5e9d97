import { revealInvisibleChars } from '../../core/base/visible.ts'
import type { KeyValueCommand } from '../../core/raft/model/commands.ts'

/** The key-value command parsed from the user's text, or an error message to show. */
export type CommandParseResult =
  { readonly ok: true; readonly command: KeyValueCommand } | { readonly ok: false; readonly sentence: string }

const MAX_ARGUMENT_LENGTH = 16
/**
 * The maximum length of a typed command, in characters. Bounds the quadratic time of the `ASSIGNMENT` regex.
 */
const MAX_COMMAND_LENGTH = 1000
const ASSIGNMENT = /^([^=←\s]+?)\s*(?:=|<-|←)\s*(\S+)$/u

/**
 * Parses a user-typed command: `put x 3` (or `x=3`), `get x`, `delete x` or `cas x 3 5`. Returns a
 * user-facing error message for invalid input.
 */
export function parseClientCommand(text: string): CommandParseResult {
  if (text.length > MAX_COMMAND_LENGTH)
    return failure(
      `This command is too long. Keys and values have at most ${MAX_ARGUMENT_LENGTH} characters.`,
    )
  const [verb = '', ...args] = text.trim().split(/\s+/)
  switch (verb.toLowerCase()) {
    case '':
      return failure('Type a command, for example put x 3.')
    case 'put':
    case 'set':
      return parseArguments(args, 2, 'put needs a key and a value: put x 3.', ([key, value]) => ({
        kind: 'Put',
        key,
        value,
      }))
    case 'get':
      return parseArguments(args, 1, 'get needs one key: get x.', ([key]) => ({ kind: 'Get', key }))
    case 'del':
    case 'delete':
      return parseArguments(args, 1, 'delete needs one key: delete x.', ([key]) => ({
        kind: 'Delete',
        key,
      }))
    case 'cas':
      return parseArguments(
        args,
        3,
        'cas needs a key, the expected value and the new value: cas x 3 5.',
        ([key, expected, value]) => ({ kind: 'CompareAndSet', key, expected, value }),
      )
    default:
      return parseAssignment(text.trim(), verb)
  }
}

function parseAssignment(text: string, verb: string): CommandParseResult {
  const [, key = '', value = ''] = ASSIGNMENT.exec(text) ?? []
  if (key === '') return failure(`There is no command “${verb}”. Try put x 3, get x, delete x or cas x 3 5.`)
  return parseArguments([key, value], 2, '', ([k, v]) => ({ kind: 'Put', key: k, value: v }))
}

type Arguments = readonly [string, string, string]

function parseArguments(
  args: readonly string[],
  count: number,
  usage: string,
  make: (args: Arguments) => KeyValueCommand,
): CommandParseResult {
  if (args.length !== count) return failure(usage)
  for (const arg of args) {
    if ([...arg].length > MAX_ARGUMENT_LENGTH)
      return failure(`“${arg}” has more than ${MAX_ARGUMENT_LENGTH} characters.`)
    if (revealInvisibleChars(arg) !== arg)
      return failure(`“${revealInvisibleChars(arg)}” contains an invisible character.`)
  }
  const [first = '', second = '', third = ''] = args
  return { ok: true, command: make([first, second, third]) }
}

const failure = (sentence: string): CommandParseResult => ({ ok: false, sentence })
