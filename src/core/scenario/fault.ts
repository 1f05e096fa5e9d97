import { revealed } from '../base/visible.ts'

/** What is wrong with a value from outside, and where in it. */
export interface Fault {
  readonly path: readonly (string | number)[]
  readonly text: string
}

export const fault = (text: string): Fault => ({ path: [], text })

/** The same fault, seen from the object or list around it. */
export const at = (place: string | number, { path, text }: Fault): Fault => ({ path: [place, ...path], text })

/** Something from outside, as a sentence can hold it. */
export const quoted = (text: string): string => `"${revealed(text.slice(0, 40))}"`

/** `Script line 3: act.server must be a whole number from 1 to 9.` */
export function sentenceOf({ path, text }: Fault): string {
  const [place, rest] = splitPlace(path)
  const field = rest.map((part) => (typeof part === 'number' ? `[${part + 1}]` : `.${part}`)).join('')
  const about = field.replace(/^\./, '')
  const colon = text.startsWith('there is') ? ':' : ''
  if (place === '') return `${about || 'It'}${colon} ${text}.`
  return `${place}${about === '' ? ' ' : `: ${about}${colon} `}${text}.`
}

function splitPlace(path: Fault['path']): [place: string, rest: Fault['path']] {
  const [list, i, inner, j] = path
  if (typeof i !== 'number') return ['', path]
  if (list === 'script') return [`Script line ${i + 1}`, path.slice(2)]
  if (list === 'stops') return [`Stop ${i + 1}`, path.slice(2)]
  if (inner === 'log' && typeof j === 'number')
    return [`Initial log of S${i + 1}, entry ${j + 1}`, path.slice(4)]
  return [`Initial state of S${i + 1}`, path.slice(2)]
}
