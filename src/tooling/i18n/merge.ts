// Brings a catalog up to date with the source code, as gettext's `msgmerge` does. English is the key of a
// translation, so a reworded message has to be recognized, or its translation would be lost.

import { distance } from 'fastest-levenshtein'
import { type GetTextTranslation, type GetTextTranslations, po } from 'gettext-parser'
import { messageKey } from '#core/i18n/translate.ts'
import { listEntries, listPlaceholders } from './catalog.ts'
import type { MessageUse } from './extract.ts'

/** How alike two wordings must be, from 0 to 1, if the message stays in its file, and if it moves to another. */
const MIN_SIMILARITY = { sameFile: 0.5, otherFile: 0.8 }

/**
 * Returns the text of a PO file that lists exactly the messages in `uses`, with the translations and translator
 * comments of the `previous` text. Pass an empty string to start a new catalog.
 *
 * A reworded message keeps its translation, with the `fuzzy` flag and the English that it was translated from.
 * Any other translation that is no longer used is kept as an obsolete (`#~`) entry, and returns with its message.
 */
export function mergeCatalog(locale: string, previous: string, uses: readonly MessageUse[]): string {
  const old = po.parse(previous)
  const oldEntries = listEntries(old.translations)
  const oldByKey = new Map([...listEntries(old.obsolete ?? {}), ...oldEntries].map((e) => [keyOf(e), e]))
  const current = listCurrentEntries(uses)
  const currentKeys = new Set(current.map(keyOf))
  const isUnused = (entry: GetTextTranslation) => !currentKeys.has(keyOf(entry)) && entry.msgstr[0] !== ''
  const reworded = matchRewordings(current, oldEntries, {
    isAdded: (entry) => !oldByKey.has(keyOf(entry)),
    isRemoved: isUnused,
  })

  const merged = current.map((entry) => {
    const earlier = reworded.get(entry)
    const { msgstr, comments } = earlier ? markForReview(earlier) : (oldByKey.get(keyOf(entry)) ?? entry)
    return { ...entry, msgstr, comments: { ...comments, ...entry.comments } }
  })
  const carriedOver = new Set(reworded.values())
  const obsolete = [...oldByKey.values()].filter((entry) => isUnused(entry) && !carriedOver.has(entry))
  const headers = { ...old.headers, 'Content-Type': 'text/plain; charset=utf-8', Language: locale }
  const header = old.translations['']?.[''] ?? { msgid: '', msgstr: [''] }
  const catalog = {
    charset: 'utf-8',
    headers,
    translations: groupByContext([header, ...merged]),
    obsolete: groupByContext(obsolete),
  }
  return `${po.compile(catalog, { foldLength: 0 })}`
}

const keyOf = ({ msgid, msgctxt }: GetTextTranslation): string => messageKey(msgid, msgctxt)
const fileOf = ({ comments }: GetTextTranslation): string | undefined => comments?.reference

/** Returns an untranslated entry for each message. It names only the first file, so reuse changes no catalog. */
function listCurrentEntries(uses: readonly MessageUse[]): GetTextTranslation[] {
  const entries = new Map<string, GetTextTranslation>()
  for (const { key, message, context, file } of uses)
    if (!entries.has(key))
      entries.set(key, { msgctxt: context, msgid: message, msgstr: [''], comments: { reference: file } })
  return [...entries.values()]
}

/** Maps each added message to the removed one that it replaces, if any. The likeliest pairs are made first. */
function matchRewordings(
  current: readonly GetTextTranslation[],
  old: readonly GetTextTranslation[],
  { isAdded, isRemoved }: Record<'isAdded' | 'isRemoved', (entry: GetTextTranslation) => boolean>,
): Map<GetTextTranslation, GetTextTranslation> {
  const [places, oldPlaces] = [listPlaces(current, isAdded), listPlaces(old, isRemoved)]
  const candidates = [...places].flatMap(([added, place]) =>
    [...oldPlaces].flatMap(([removed, oldPlace]) => {
      const similarity = similarityOf(added.msgid, removed.msgid)
      const isSameFile = fileOf(added) === fileOf(removed)
      // However much its words changed, a message with the same place and placeholders is probably the same one.
      const isInPlace =
        isSameFile &&
        place === oldPlace &&
        `${listPlaceholders(added.msgid)}` === `${listPlaceholders(removed.msgid)}`
      const isSimilar = similarity >= MIN_SIMILARITY[isSameFile ? 'sameFile' : 'otherFile']
      return isInPlace || isSimilar ? [{ added, removed, score: similarity + Number(isInPlace) }] : []
    }),
  )
  const matches = new Map<GetTextTranslation, GetTextTranslation>()
  const taken = new Set<GetTextTranslation>()
  for (const { added, removed } of candidates.sort((a, b) => b.score - a.score)) {
    if (matches.has(added) || taken.has(removed)) continue
    matches.set(added, removed)
    taken.add(removed)
  }
  return matches
}

/** Gives each changed entry a place: the unchanged entry before it, its distance from that, and the length of its run. */
function listPlaces(
  entries: readonly GetTextTranslation[],
  isChanged: (entry: GetTextTranslation) => boolean,
): Map<GetTextTranslation, string> {
  const runs = new Map<string, GetTextTranslation[]>()
  let anchor = ''
  for (const entry of entries) {
    if (isChanged(entry)) runs.set(anchor, [...(runs.get(anchor) ?? []), entry])
    else anchor = keyOf(entry)
  }
  return new Map(
    [...runs].flatMap(([key, run]) =>
      run.map((entry, i) => [entry, `${key} ${i} of ${run.length}`] as const),
    ),
  )
}

const similarityOf = (a: string, b: string): number => 1 - distance(a, b) / Math.max(a.length, b.length)

/** After several rewordings, `previous` is still the English that the translator saw. */
function markForReview(entry: GetTextTranslation): GetTextTranslation {
  const previous = entry.comments?.previous ?? `msgid ${JSON.stringify(entry.msgid)}`
  return { ...entry, comments: { ...entry.comments, flag: 'fuzzy', previous } }
}

function groupByContext(entries: readonly GetTextTranslation[]): GetTextTranslations['translations'] {
  const byContext: GetTextTranslations['translations'] = {}
  for (const entry of entries) {
    const context = entry.msgctxt ?? ''
    byContext[context] ??= {}
    byContext[context][entry.msgid] = entry
  }
  return byContext
}
