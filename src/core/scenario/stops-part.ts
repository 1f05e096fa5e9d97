import type { LogIndex, ServerId } from '../base/ids.ts'
import { revealed } from '../base/visible.ts'
import { count, intervention, message, moment, server } from './intervention.ts'
import { list, oneOf, orNull, type Part, record, text, union, whole, wholeOrNull } from './part.ts'
import {
  LONGEST_NOTES,
  LONGEST_STOP_TEXT,
  MOST_OPTIONS,
  MOST_STOPS,
  MOST_TARGETS,
  type Question,
  type Stop,
  type Target,
} from './stops.ts'

/** Line breaks and whatever else shows; nothing that reorders or hides. */
const visible = (longest: number) =>
  text(
    (value) => value.length <= longest && value.split('\n').every((line) => revealed(line) === line),
    `must be a text of at most ${longest} visible characters`,
  )
const words = visible(LONGEST_STOP_TEXT)

/** Links go to the audience, so they hold no notes; a place for them would also make old links unreadable. */
const notes: Part<string> = { ...visible(LONGEST_NOTES), write: () => {}, read: () => '' }

const target = union<Target>('target', {
  server: [1, { server }],
  entry: [2, { server: wholeOrNull(server), index: whole<LogIndex>(1, 1_000_000_000) }],
  link: [3, { from: server, to: server }],
  message: [4, { message }],
})

const options = list(record({ text: words, reply: words }), MOST_OPTIONS)
const servers: Part<readonly ServerId[]> = list(server, 9)

const question = union<Question>('question', {
  choice: [1, { text: words, options, right: wholeOrNull(whole(0, MOST_OPTIONS - 1)) }],
  servers: [2, { text: words, right: servers, reply: words }],
  winners: [3, { text: words, reply: words }],
  number: [4, { text: words, right: whole(0, 1_000_000_000), reply: words }],
  'what if': [6, { text: words, act: intervention, until: moment, reply: words }],
  do: [5, { text: words, button: words, server: wholeOrNull(server) }],
})

export const stops: Part<readonly Stop[]> = list(
  record<Stop>({
    at: moment,
    skip: wholeOrNull(count),
    text: words,
    targets: list(target, MOST_TARGETS),
    shows: list(oneOf(['logs', 'timeline', 'clients']), 3),
    question: orNull(question),
    notes,
  }),
  MOST_STOPS,
)
