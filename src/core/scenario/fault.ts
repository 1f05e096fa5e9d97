import { revealInvisibleChars } from '../base/visible.ts'

/** A problem in untrusted input: the path to the invalid field, and a message such as "must be a list". */
export interface ValidationIssue {
  readonly path: readonly (string | number)[]
  readonly text: string
}

/** Creates an issue about the validated value itself, so its path is empty. */
export const createValidationIssue = (text: string): ValidationIssue => ({ path: [], text })

/** Prepends a field name or array index to an issue's path. */
export const nestIssue = (location: string | number, { path, text }: ValidationIssue): ValidationIssue => ({
  path: [location, ...path],
  text,
})

/** Quotes untrusted text for an error message, truncating it and escaping invisible characters. */
export const quoted = (text: string): string => `"${revealInvisibleChars(text.slice(0, 40))}"`

/** Formats an issue for the user, as in "Script line 3: act.server must be a whole number from 1 to 9." */
export function formatValidationIssue({ path, text }: ValidationIssue): string {
  const [location, rest] = splitLocation(path)
  const field = rest.map((part) => (typeof part === 'number' ? `[${part + 1}]` : `.${part}`)).join('')
  const about = field.replace(/^\./, '')
  const colon = text.startsWith('there is') ? ':' : ''
  if (location === '') return `${about || 'It'}${colon} ${text}.`
  return `${location}${about === '' ? ' ' : `: ${about}${colon} `}${text}.`
}

function splitLocation(path: ValidationIssue['path']): [place: string, rest: ValidationIssue['path']] {
  const [list, i, inner, j] = path
  if (typeof i !== 'number') return ['', path]
  if (list === 'script') return [`Script line ${i + 1}`, path.slice(2)]
  if (list === 'stops') return [`Stop ${i + 1}`, path.slice(2)]
  if (inner === 'log' && typeof j === 'number')
    return [`Initial log of S${i + 1}, entry ${j + 1}`, path.slice(4)]
  return [`Initial state of S${i + 1}`, path.slice(2)]
}
