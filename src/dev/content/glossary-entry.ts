import type { Section } from '#content/lessons/markdown/section.ts'
import { listSyntax, objectSyntax, textSyntax } from '#content/lessons/markdown/syntax.ts'

const fieldsSyntax = objectSyntax<{ also?: readonly string[] }>({ also: listSyntax(textSyntax) })

/** Reads a section of the glossary. Its title is the headword, and its field `also` lists other spellings. */
export const readGlossaryEntry = ({ title, fields, paragraphs }: Section) => ({
  word: title,
  forms: [title, ...(fieldsSyntax.read(fields).also ?? [])],
  definition: paragraphs.join(' '),
})
