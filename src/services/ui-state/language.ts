// Chooses the user's language and downloads its catalog of translations. The build splits the app's code into
// chunks that load on demand, and splits each catalog to match. So only the main catalog file is loaded at
// startup, and the translations for a chunk are loaded just before the chunk.

import { type CatalogFile, type Language, matchLanguage } from '#content/locales/languages.ts'
import { activateCatalog, activeCatalog, type Catalog } from '#core/i18n/translate.ts'
import { readEntry, replaceEntry } from '../storage/history-entry.ts'
import { declareStored } from '../storage/stored-value.ts'

const storedLanguage = declareStored({ key: 'whitewater.language' })
/** The query parameter that selects a language, as in `?lang=zh-CN`. */
export const LANGUAGE_PARAMETER = 'lang'

/** Returns the user's language: the one in the URL, else the saved one, else the browser's. */
export function getPreferredLanguage(): Language {
  const chosenTags = [new URL(readEntry().href).searchParams.get(LANGUAGE_PARAMETER), storedLanguage.get()]
  return matchLanguage([...chosenTags.filter((tag) => tag !== null), ...navigator.languages])
}

/** The further catalog files that each chunk needs in the active language. Unset if the catalog is not split. */
let filesByChunk: CatalogFile['filesByChunk']

/**
 * Loads and activates the user's language. Call it before importing any module with text. If the catalog
 * cannot be downloaded, the page stays in English.
 */
export async function loadLanguage(): Promise<void> {
  // The calls that the build inserts before each `import()` find this function as a global.
  Object.assign(globalThis, { loadChunkMessages })
  const { locale, load } = getPreferredLanguage()
  const catalog = await load().catch(() => null)
  if (catalog !== null) activateCatalog({ locale, messages: catalog.messages })
  filesByChunk = catalog?.filesByChunk
  document.documentElement.lang = activeCatalog().locale
  // Start loading the translations of the chunks that the page is already preloading. A failure is ignored
  // here, because it is reported when the chunk is imported.
  for (const { href } of document.querySelectorAll<HTMLLinkElement>('link[rel=modulepreload]'))
    loadChunkMessages(toChunkKey(href)).catch(() => undefined)
}

/**
 * Adds the translations that a chunk and its imports need to the active catalog. At build time,
 * `splitCatalogPlugin` puts a call to this before every `import()`, which therefore fails if they cannot be
 * downloaded.
 */
async function loadChunkMessages(chunkKey: string): Promise<void> {
  const urls = filesByChunk?.[chunkKey] ?? []
  const files = await importCatalogFiles(urls)
  for (const { messages } of files) Object.assign(activeCatalog().messages, messages)
}

/**
 * Downloads the translations that a lazily loaded chunk would need in `language`, without activating them.
 * Rejects if the download fails.
 * @param chunkUrl The chunk's `import.meta.url`.
 */
export async function loadCatalogForChunk({ locale, load }: Language, chunkUrl: string): Promise<Catalog> {
  const main = await load()
  // An unsplit catalog has no `filesByChunk`, and is complete.
  const urlsByChunk = 'filesByChunk' in main ? main.filesByChunk : undefined
  const urls = urlsByChunk?.[toChunkKey(chunkUrl)] ?? []
  const files = [main, ...(await importCatalogFiles(urls))]
  return { locale, messages: Object.assign({}, ...files.map(({ messages }) => messages)) }
}

const importCatalogFiles = (urls: readonly string[]): Promise<CatalogFile[]> =>
  Promise.all(urls.map((url) => import(/* @vite-ignore */ url)))

/** Turns a chunk's absolute URL into its key in `filesByChunk`: `https://…/assets/a.js` becomes `./a.js`. */
const toChunkKey = (url: string): string => `.${url.slice(url.lastIndexOf('/'))}`

/** Saves the user's choice of language, and reloads the page in it. */
export function switchLanguage(locale: string): void {
  const url = new URL(readEntry().href)
  // If storage is blocked, put the choice in the URL, which is all that survives the reload.
  const isSaved = storedLanguage.set(locale)
  if (isSaved) url.searchParams.delete(LANGUAGE_PARAMETER)
  else url.searchParams.set(LANGUAGE_PARAMETER, locale)
  replaceEntry({ href: url.href }, { isUrgent: true })
  if (locale !== activeCatalog().locale) location.reload()
}
