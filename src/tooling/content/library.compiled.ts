// Reads the library of example scenarios, each of which is a Markdown file.
// Runs at build time: the app imports only the resulting data, as `#compiled/library`.

import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'
import { readLibraryEntry } from './library-entry.ts'

/** The library's scenarios, in English, sorted by `order`. */
export const entries = listContentFiles(CONTENT_PATHS.library)
  .map((path) => readContentFile(path, readLibraryEntry))
  .sort((a, b) => a.order - b.order)
  .map(({ entry }) => entry)
