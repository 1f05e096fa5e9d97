import { foldTyped } from '../base/fold-typed.ts'
import { revealInvisibleChars } from '../base/visible.ts'
import { joinSentences } from '../i18n/join.ts'
import { t } from '../i18n/translate.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'

/** The key-value command parsed from the user's text, or an error message to show. */
export type CommandParseResult =
  { readonly ok: true; readonly command: KeyValueCommand } | { readonly ok: false; readonly sentence: string }

/** The maximum length of a key or value, in code points. */
const MAX_ARGUMENT_LENGTH = 16
/** The maximum length of a typed command, in characters. Bounds the quadratic time of the `ASSIGNMENT` regex. */
const MAX_COMMAND_LENGTH = 1000
/**
 * Captures the key and value of `x=3`, `x:=3`, `x<-3` or `x←3`, even if they are missing or have spaces. Stored lessons
 * may have a full-width `：＝`.
 */
const ASSIGNMENT = /^([^=←]+?)?\s*(?:[:：]?[=＝]|<-|←)\s*(.*)$/su
/** Finds an operator or a final separator in a key or value, as is left over from `x==3` or `put x 3;`. */
const OPERATOR = /[=＝←]|<-|[,;]$/
/** Matches the key that `ASSIGNMENT` captures from `x+=1` or `x!=1`. */
const ENDS_WITH_OPERATOR = /[-+*/%!<>]$/
const STARTS_OR_ENDS_WITH_QUOTE = /^["“]|["”]$/

/**
 * Parses a command that the user has just typed, in which `３` means 3. Only a word such as `你好！`, which is not
 * ASCII even when it is folded, stays as it is.
 */
export const parseTypedCommand = (text: string): CommandParseResult =>
  parseClientCommand(
    text.replace(/[^\s=＝←]+/g, (word) => (/[^ -~]/.test(foldTyped(word)) ? word : foldTyped(word))),
  )

/**
 * Parses `put x 3` (or `x=3`, or `put x = 3`), `get x`, `delete x`, `increment x` or `cas x 3 5`. Keys and values
 * stay exactly as they are written. Returns a user-facing error message for invalid input.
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
      if (/^\S+$/.test(ASSIGNMENT.exec(args.join(' '))?.[1] ?? ''))
        return parseAssignment(args.join(' '), verb)
      return parseArguments(args, 2, describePut(), ([key, value]) => ({ kind: 'Put', key, value }))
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

const describePut = (): string => t(/* id: putNeedsValue */ 'put needs a key and a value: put x 3.')

/** Parses text such as `x=3` as a put. `verb` is its first word, which the error names if it is no assignment. */
function parseAssignment(text: string, verb: string): CommandParseResult {
  const [, key = '', value] = ASSIGNMENT.exec(text) ?? []
  if (value === undefined)
    return failure(t('There is no command “{verb}”. Try put x 3, get x, delete x or cas x 3 5.', { verb }))
  if (key === '' || value === '') return failure(describePut())
  if (isCalculation(key, value.replace(/\s/g, '')))
    return failure(t('Commands cannot calculate or compare. Set a key to a value, as in x=3.'))
  const problem = findArgumentProblem(key) ?? findArgumentProblem(value)
  return problem === null ? { ok: true, command: { kind: 'Put', key, value } } : failure(problem)
}

/** Whether an assignment is really a calculation or comparison, such as `x+=1`, `x!=1` or `x=x+1`. */
const isCalculation = (key: string, value: string): boolean =>
  ENDS_WITH_OPERATOR.test(key) || [...'+-*/'].some((operator) => value.startsWith(key + operator))

/**
 * Checks a command's arguments, and builds the command from them.
 * @param usage The error message if there are not exactly `expectedCount` arguments.
 * @param buildCommand Receives the arguments, padded to three with empty strings.
 */
function parseArguments(
  args: readonly string[],
  expectedCount: number,
  usage: string,
  buildCommand: (args: readonly [string, string, string]) => KeyValueCommand,
): CommandParseResult {
  if (args.length < expectedCount) return failure(usage)
  if (args.length > expectedCount)
    return failure(joinSentences(usage, t('Keys and values cannot contain spaces.')))
  for (const arg of args) {
    const problem = findArgumentProblem(arg)
    if (problem !== null) return failure(problem)
  }
  const [first = '', second = '', third = ''] = args
  return { ok: true, command: buildCommand([first, second, third]) }
}

/** Returns an error message if `arg` cannot be a key or value, and otherwise `null`. */
function findArgumentProblem(arg: string): string | null {
  if (/\s/.test(arg) && !OPERATOR.test(arg)) return t('Keys and values cannot contain spaces.')
  if ([...arg].length > MAX_ARGUMENT_LENGTH)
    return t('“{arg}” has more than {limit} characters.', { arg, limit: MAX_ARGUMENT_LENGTH })
  if (revealInvisibleChars(arg) !== arg)
    return t('“{arg}” contains an invisible character.', { arg: revealInvisibleChars(arg) })
  if (OPERATOR.test(arg) || STARTS_OR_ENDS_WITH_QUOTE.test(arg))
    return t('“{arg}” is not a plain key or value. Send one command at a time, such as put x 3 or x=3.', {
      arg,
    })
  return null
}

const failure = (sentence: string): CommandParseResult => ({ ok: false, sentence })
