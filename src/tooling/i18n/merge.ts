// Brings a catalog up to date with the source code, as gettext's `msgmerge` does. English is the key of a
// translation, so a reworded message has to be recognized, or its translation would be lost.

import { group } from 'd3'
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
  const reworded = matchRewordings(current, oldEntries, (entry) => !oldByKey.has(keyOf(entry)))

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
const filesOf = ({ comments }: GetTextTranslation): string[] => comments?.reference?.split('\n') ?? []

/** Returns an untranslated entry for each message, with the files that use it. */
function listCurrentEntries(uses: readonly MessageUse[]): GetTextTranslation[] {
  return [...group(uses, ({ key }) => key).values()].map((sameKey) => {
    const [{ context, message }] = sameKey as [MessageUse]
    const reference = [...new Set(sameKey.map(({ file }) => file))].join('\n')
    return { msgctxt: context, msgid: message, msgstr: [''], comments: { reference } }
  })
}

/** A message that one file has started or stopped using. */
interface Change {
  readonly entry: GetTextTranslation
  readonly file: string
  /** Equal for an addition and a removal that are between the same unchanged messages, at the same position. */
  readonly place: string
}

/** Maps each new message to the one that it replaces, if any. The likeliest pairs are made first. */
function matchRewordings(
  current: readonly GetTextTranslation[],
  old: readonly GetTextTranslation[],
  isNew: (entry: GetTextTranslation) => boolean,
): Map<GetTextTranslation, GetTextTranslation> {
  const additions = listChanges(current, old).filter(({ entry }) => isNew(entry))
  const removals = listChanges(old, current).filter(({ entry }) => entry.msgstr[0] !== '')
  const candidates = additions.flatMap((added) =>
    removals.map((removed) => ({ added, removed, score: scoreRewording(added, removed) })),
  )
  const matches = new Map<GetTextTranslation, GetTextTranslation>()
  const taken = new Set<Change>()
  for (const { added, removed, score } of candidates.sort((a, b) => b.score - a.score)) {
    if (score === 0 || matches.has(added.entry) || taken.has(removed)) continue
    matches.set(added.entry, removed.entry)
    taken.add(removed)
  }
  return matches
}

/** Returns 0 if one message is not a rewording of the other, and otherwise a higher number for a likelier pair. */
function scoreRewording(added: Change, removed: Change): number {
  const [message, earlier] = [added.entry.msgid, removed.entry.msgid]
  const similarity = similarityOf(message, earlier)
  if (added.file !== removed.file) return similarity >= MIN_SIMILARITY.otherFile ? similarity : 0
  // However much its words changed, a message with the same place and placeholders is probably the same one.
  const hasSamePlaceholders = `${listPlaceholders(message)}` === `${listPlaceholders(earlier)}`
  if (hasSamePlaceholders && added.place === removed.place) return 1 + similarity
  // A message that several files use is listed with the first, so its place in the others is unknown.
  const isPlaceUnknown = filesOf(removed.entry)[0] !== removed.file
  return similarity >= MIN_SIMILARITY.sameFile || (hasSamePlaceholders && isPlaceUnknown) ? similarity : 0
}

/** Returns the uses of messages by files that `entries` lists and `others` does not. */
function listChanges(
  entries: readonly GetTextTranslation[],
  others: readonly GetTextTranslation[],
): Change[] {
  const otherFiles = new Map(others.map((entry) => [keyOf(entry), filesOf(entry)]))
  const lastUnchanged = new Map<string, string>()
  const changes: Change[] = []
  for (const entry of entries)
    for (const file of filesOf(entry)) {
      if (otherFiles.get(keyOf(entry))?.includes(file)) lastUnchanged.set(file, keyOf(entry))
      else changes.push({ entry, file, place: `${file} ${lastUnchanged.get(file)}` })
    }
  return [...group(changes, ({ place }) => place).values()].flatMap((run) =>
    run.map((change, i) => ({ ...change, place: `${change.place} ${i} of ${run.length}` })),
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
