// `npm run messages [-- LOCALE]`: brings the catalogs up to date with the source code, starts one for LOCALE, and
// lists the messages whose translation is missing or needs review.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { CATALOG_FOLDER, listUnfinished } from './catalog.ts'
import { listContentMessages } from './content-messages.ts'
import { extractAllMessages } from './extract.ts'
import { mergeCatalog } from './merge.ts'

const uses = extractAllMessages()
const messageCount = new Set(uses.map(({ key }) => key)).size
const existingLocales = readdirSync(CATALOG_FOLDER).flatMap((name) =>
  name.endsWith('.po') ? [basename(name, '.po')] : [],
)
const requestedLocales = Intl.getCanonicalLocales(process.argv.slice(2))

for (const locale of new Set([...existingLocales, ...requestedLocales])) {
  const path = `${CATALOG_FOLDER}/${locale}.po`
  const text = mergeCatalog(locale, existsSync(path) ? readFileSync(path, 'utf8') : '', uses)
  writeFileSync(path, text)
  const unfinished = listUnfinished(text)
  // In a new catalog, every message is missing, so only the totals are printed.
  if (existingLocales.includes(locale)) {
    for (const { state, file, message } of unfinished) console.log(`${state.padEnd(7)}  ${file}: ${message}`)
    // The Markdown content is translated in files of its own, not in the catalog.
    for (const { file, message, translation } of listContentMessages(locale))
      if (translation === '') console.log(`missing  content/${file}: ${message}`)
  }
  const missingCount = unfinished.filter(({ state }) => state === 'missing').length
  const reviewCount = unfinished.length - missingCount
  console.log(`${path}: ${messageCount} messages, ${missingCount} missing, ${reviewCount} to review`)
}
