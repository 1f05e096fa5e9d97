// Reads the glossary of Raft terms from its Markdown file, which has one section for each term.
// Runs at build time: the app imports only the resulting data, as `#compiled/glossary`.

import { CONTENT_PATHS, readContentFile } from './files.ts'
import { readGlossaryEntry } from './glossary-entry.ts'

/** The glossary in English. */
export const terms = readContentFile(CONTENT_PATHS.glossary, ({ sections }) =>
  sections.map(readGlossaryEntry),
)
