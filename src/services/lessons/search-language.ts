// Import this module only with `import()`, so that it gets a chunk of its own. The build groups translations
// by chunk, and this chunk's translations cover all the text that the search reads. `import.meta.url` names
// that chunk.

import { matchLanguage } from '#content/locales/languages.ts'
import { addSearchLanguage } from '#content/search/search.ts'
import { loadCatalogForChunk } from '../ui-state/language.ts'

/** Downloads the course in another language than the page's, and makes it searchable. Rejects if the download fails. */
export async function loadSearchLanguage(locale: string): Promise<void> {
  addSearchLanguage(await loadCatalogForChunk(matchLanguage([locale]), import.meta.url))
}
