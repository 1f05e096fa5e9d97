// `npm run messages [-- LOCALE]`: brings the catalogs up to date with the source code, starts one for LOCALE, and
// lists the messages whose translation is missing or needs review.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { CATALOG_FOLDER, listUnfinished } from './catalog.ts'
import { listContentMessages } from './content-messages.ts'
import { extractAllMessages } from './extract.ts'
import { mergeCatalog } from './merge.ts'

const uses = extractAllMessages()
const total = new Set(uses.map(({ key }) => key)).size
const existing = readdirSync(CATALOG_FOLDER).flatMap((name) =>
  name.endsWith('.po') ? [basename(name, '.po')] : [],
)

for (const locale of new Set([...existing, ...Intl.getCanonicalLocales(process.argv.slice(2))])) {
  const path = `${CATALOG_FOLDER}/${locale}.po`
  const text = mergeCatalog(locale, existsSync(path) ? readFileSync(path, 'utf8') : '', uses)
  writeFileSync(path, text)
  const unfinished = listUnfinished(text)
  if (existing.includes(locale))
    for (const { state, file, message } of unfinished) console.log(`${state.padEnd(7)}  ${file}: ${message}`)
  for (const { file, message, translation } of existing.includes(locale) ? listContentMessages(locale) : [])
    if (translation === '') console.log(`missing  content/${file}: ${message}`)
  const missing = unfinished.filter(({ state }) => state === 'missing').length
  console.log(`${path}: ${total} messages, ${missing} missing, ${unfinished.length - missing} to review`)
}
