import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_PROGRAM_LENGTH, type ProgramFault } from '../sandbox/program-error.ts'

/** Explains an error in a learner's program, such as an exception. */
export function describeProgramFault(fault: ProgramFault): string {
  switch (fault.kind) {
    case 'syntax':
      return fault.message === 'Unexpected token'
        ? t('The program has a syntax error. Look on this line, or for an unclosed bracket above it.')
        : t('The program has a syntax error: {message}', fault)
    case 'exception':
      return describeException(fault.message)
    case 'noClass':
      return t('The program has to declare “class Raft extends Server”.')
    case 'async':
      return t('A handler used a promise. Handlers run to their end at once, so remove “async” and “then”.')
    case 'tooSlow':
      return t('The program ran too long and was stopped. Look for an endless loop.')
    case 'outOfMemory':
      return t('The program ran out of memory. Look for something that keeps growing.')
    case 'tooDeep':
      return t('Calls or data are nested too deeply. Look for endless recursion.')
    case 'tooLong':
      return t('A program can have at most {limit, number} characters.', { limit: MAX_PROGRAM_LENGTH })
    case 'tooLarge':
      return t('The program’s log or the messages from one call are too large.')
    case 'malformed': {
      // The value left the sandbox as JSON, which can turn undefined and NaN into null.
      const value = fault.value === 'null' ? t('null, undefined or NaN') : fault.value
      return joinSentences(
        t('The value of {name} is {value}.', { name: fault.name, value }),
        EXPECTATIONS[fault.expected],
      )
    }
  }
}

/** Adds advice for an undefined name, which is either a global that the sandbox lacks or a forgotten `this.`. */
function describeException(message: string): string {
  const name = /^ReferenceError: '?(\w+)'? is not defined$/.exec(message)?.[1]
  if (name === undefined) return t('The program threw an exception: {message}', { message })
  return UNAVAILABLE_GLOBAL.test(name)
    ? t('{name} is not available. A program has no clock or I/O, apart from what Server provides.', { name })
    : t('{name} is not defined. If it is a field or a method, write “this.{name}”.', { name })
}

const UNAVAILABLE_GLOBAL = /^(setTimeout|setInterval|Date|performance|fetch|require|window|document)$/

/** What a malformed value should have been. */
const EXPECTATIONS = {
  integer: t('It has to be an integer from 0 to one billion.'),
  boolean: t('It has to be true or false.'),
  object: t('It has to be an object.'),
  array: t('It has to be an array.'),
  peer: t('It has to be one of the IDs in this.peers.'),
  vote: t('It has to be null or a server’s ID.'),
  role: t('It has to be “follower”, “candidate” or “leader”.'),
  placeholder: t('It has to remain a placeholder with term 0.'),
}
