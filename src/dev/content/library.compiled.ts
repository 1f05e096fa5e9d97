import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'
import { readLibraryEntry } from './library-entry.ts'

/** The library's scenarios, in English, sorted by `order`. Read at build time, and imported as `#compiled/library`. */
export const entries = listContentFiles(CONTENT_PATHS.library)
  .map((path) => readContentFile(path, readLibraryEntry))
  .sort((a, b) => a.order - b.order)
  .map(({ entry }) => entry)
