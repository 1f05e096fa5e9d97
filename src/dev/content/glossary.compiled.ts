import { CONTENT_PATHS, readContentFile } from './files.ts'
import { readGlossaryEntry } from './glossary-entry.ts'

/** The glossary in English. Read at build time, and imported as `#compiled/glossary`. */
export const terms = readContentFile(CONTENT_PATHS.glossary, ({ sections }) =>
  sections.map(readGlossaryEntry),
)
