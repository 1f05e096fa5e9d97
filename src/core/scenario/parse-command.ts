import { revealInvisibleChars } from '../base/visible.ts'
import { t } from '../i18n/translate.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'

/** The key-value command parsed from the user's text, or an error message to show. */
export type CommandParseResult =
  { readonly ok: true; readonly command: KeyValueCommand } | { readonly ok: false; readonly sentence: string }

const MAX_ARGUMENT_LENGTH = 16
/**
 * The maximum length of a typed command, in characters. Bounds the quadratic time of the `ASSIGNMENT` regex.
 */
const MAX_COMMAND_LENGTH = 1000
const ASSIGNMENT = /^([^=←\s]+?)\s*(?:[:：]?[=＝]|<-|←)\s*(\S+)$/u
/** What is left in a key or value by a comparison, a compound assignment or a second command. */
const OPERATOR = /[=＝←]|<-|[,;]$/

/**
 * Parses a user-typed command: `put x 3` (or `x=3`), `get x`, `delete x`, `increment x` or `cas x 3 5`.
 * Returns a user-facing error message for invalid input.
 */
export function parseClientCommand(text: string): CommandParseResult {
  if (text.length > MAX_COMMAND_LENGTH)
    return failure(
      t('This command is too long. Keys and values can have at most {limit} characters.', {
        limit: MAX_ARGUMENT_LENGTH,
      }),
    )
  const [verb = '', ...args] = text.trim().split(/\s+/)
  switch (verb.toLowerCase()) {
    case '':
      return failure(t('Type a command, for example put x 3.'))
    case 'put':
    case 'set':
      return parseArguments(
        args,
        2,
        t(/* id: putNeedsValue */ 'put needs a key and a value: put x 3.'),
        ([key, value]) => ({
          kind: 'Put',
          key,
          value,
        }),
      )
    case 'get':
      return parseArguments(args, 1, t('get needs one key: get x.'), ([key]) => ({ kind: 'Get', key }))
    case 'del':
    case 'delete':
      return parseArguments(args, 1, t('delete needs one key: delete x.'), ([key]) => ({
        kind: 'Delete',
        key,
      }))
    case 'increment':
      return parseArguments(args, 1, t('increment needs one key: increment x.'), ([key]) => ({
        kind: 'Increment',
        key,
      }))
    case 'cas':
      return parseArguments(
        args,
        3,
        t('cas needs a key, the expected value and the new value: cas x 3 5.'),
        ([key, expected, value]) => ({ kind: 'CompareAndSet', key, expected, value }),
      )
    default:
      return parseAssignment(text.trim(), verb)
  }
}

function parseAssignment(text: string, verb: string): CommandParseResult {
  const [, key = '', value = ''] = ASSIGNMENT.exec(text) ?? []
  if (key === '')
    return failure(t('There is no command “{verb}”. Try put x 3, get x, delete x or cas x 3 5.', { verb }))
  if (/[-+*/%!<>]$/.test(key) || [...'+-*/'].some((operator) => value.startsWith(key + operator)))
    return failure(t('Commands cannot calculate or compare. Set a key to a value, as in x=3.'))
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
      return failure(t('“{arg}” has more than {limit} characters.', { arg, limit: MAX_ARGUMENT_LENGTH }))
    if (revealInvisibleChars(arg) !== arg)
      return failure(t('“{arg}” contains an invisible character.', { arg: revealInvisibleChars(arg) }))
    if (OPERATOR.test(arg) || /^["“]|["”]$/.test(arg))
      return failure(
        t('“{arg}” is not a plain key or value. Send one command at a time, such as put x 3 or x=3.', {
          arg,
        }),
      )
  }
  const [first = '', second = '', third = ''] = args
  return { ok: true, command: make([first, second, third]) }
}

const failure = (sentence: string): CommandParseResult => ({ ok: false, sentence })
