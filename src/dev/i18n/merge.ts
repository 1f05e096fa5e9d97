// Brings a translation catalog (a PO file) up to date with the source code, as gettext's `msgmerge` does.
//
// A translation is stored under its English text, so rewording a message would lose its translation. To prevent that,
// each message that is new is compared with each message that was removed, by wording and by position in its source
// file. The best matches inherit the old translation, flagged as `fuzzy` so that a translator reviews it.

import { group } from 'd3'
import { dequal } from 'dequal'
import { distance } from 'fastest-levenshtein'
import { type GetTextTranslation, type GetTextTranslations, po } from 'gettext-parser'
import { messageKey } from '#core/i18n/translate.ts'
import { listEntries, listPlaceholders } from './catalog.ts'
import type { MessageUse } from './extract.ts'

/** How alike two wordings must be, from 0 to 1, if the message stays in its file, and if it moves to another. */
const MIN_SIMILARITY = { sameFile: 0.5, otherFile: 0.8 }
/** Added to the score of a pair with the same place and placeholders, so that it outranks any similarity alone. */
const SAME_PLACE_BONUS = 1
/** The lowest score. A pair with this score is never matched. */
const NO_MATCH = 0

/**
 * Returns the text of a PO file that lists exactly the messages in `uses`, with the translations and translator
 * comments of `oldText`. Pass an empty string to start a new catalog.
 *
 * A reworded message keeps its translation, with the `fuzzy` flag and the English that it was translated from.
 * Any other translation that is no longer used is kept as an obsolete (`#~`) entry, in case its message comes back.
 */
export function mergeCatalog(locale: string, oldText: string, uses: readonly MessageUse[]): string {
  const old = po.parse(oldText)
  const oldEntries = listEntries(old.translations)
  const oldObsoleteEntries = listEntries(old.obsolete ?? {})
  const oldByKey = new Map([...oldObsoleteEntries, ...oldEntries].map((entry) => [keyOf(entry), entry]))
  const current = listCurrentEntries(uses)
  const currentKeys = new Set(current.map(keyOf))
  const isUnusedTranslation = (entry: GetTextTranslation) =>
    !currentKeys.has(keyOf(entry)) && isTranslated(entry)
  const reworded = matchRewordings(current, oldEntries, (entry) => !oldByKey.has(keyOf(entry)))

  /** Returns the entry that supplies a message's translation. A new message supplies its own, which is empty. */
  const findTranslation = (entry: GetTextTranslation): GetTextTranslation => {
    const oldWording = reworded.get(entry)
    if (oldWording !== undefined) return markForReview(oldWording)
    return oldByKey.get(keyOf(entry)) ?? entry
  }
  const merged = current.map((entry) => {
    const { msgstr, comments } = findTranslation(entry)
    return { ...entry, msgstr, comments: { ...comments, ...entry.comments } }
  })
  const carriedOver = new Set(reworded.values())
  const obsolete = [...oldByKey.values()].filter(
    (entry) => isUnusedTranslation(entry) && !carriedOver.has(entry),
  )
  const headers = { ...old.headers, 'Content-Type': 'text/plain; charset=utf-8', Language: locale }
  // A PO file's header is the entry with no context and an empty message.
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
const isTranslated = ({ msgstr }: GetTextTranslation): boolean => msgstr[0] !== ''
/** Returns the source files that use an entry's message. */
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
  /**
   * Identifies where in the file the change is. For example, if the messages A, B, C become A, X, C, then B and X have
   * the same place: “after A, change 0 of 1”. If they become A, X, Y, C, then X is “0 of 2”, so its place is not B's.
   */
  readonly place: string
}

/** Maps each new message to the one that it replaces, if any. The likeliest pairs are made first. */
function matchRewordings(
  current: readonly GetTextTranslation[],
  old: readonly GetTextTranslation[],
  isNew: (entry: GetTextTranslation) => boolean,
): Map<GetTextTranslation, GetTextTranslation> {
  const additions = listChanges(current, old).filter(({ entry }) => isNew(entry))
  const removals = listChanges(old, current).filter(({ entry }) => isTranslated(entry))
  const candidates = additions.flatMap((added) =>
    removals.flatMap((removed) => {
      const score = scoreRewording(added, removed)
      return score > NO_MATCH ? [{ added, removed, score }] : []
    }),
  )
  const matches = new Map<GetTextTranslation, GetTextTranslation>()
  const matchedRemovals = new Set<Change>()
  for (const { added, removed } of candidates.sort((a, b) => b.score - a.score)) {
    if (matches.has(added.entry) || matchedRemovals.has(removed)) continue
    matches.set(added.entry, removed.entry)
    matchedRemovals.add(removed)
  }
  return matches
}

/** Scores how likely it is that the added message is a rewording of the removed one. Higher is likelier. */
function scoreRewording(added: Change, removed: Change): number {
  const message = added.entry.msgid
  const oldMessage = removed.entry.msgid
  const similarity = similarityOf(message, oldMessage)
  if (added.file !== removed.file) return similarity >= MIN_SIMILARITY.otherFile ? similarity : NO_MATCH
  // However much its words changed, a message with the same place and placeholders is probably the same one.
  const hasSamePlaceholders = dequal(listPlaceholders(message), listPlaceholders(oldMessage))
  if (hasSamePlaceholders && added.place === removed.place) return SAME_PLACE_BONUS + similarity
  if (similarity >= MIN_SIMILARITY.sameFile) return similarity
  // Places come from the order of the catalog's entries. A message that several files use is sorted with the first of
  // them, so its place in the others is unknown. In that case, equal placeholders are enough.
  const isPlaceUnknown = filesOf(removed.entry)[0] !== removed.file
  return hasSamePlaceholders && isPlaceUnknown ? similarity : NO_MATCH
}

/** Returns each pair of a message and a file that uses it, if the pair is in `entries` but not in `others`. */
function listChanges(
  entries: readonly GetTextTranslation[],
  others: readonly GetTextTranslation[],
): Change[] {
  const otherFiles = new Map(others.map((entry) => [keyOf(entry), filesOf(entry)]))
  const lastUnchangedKeyByFile = new Map<string, string>()
  const changes: { entry: GetTextTranslation; file: string; anchor: string }[] = []
  for (const entry of entries)
    for (const file of filesOf(entry)) {
      if (otherFiles.get(keyOf(entry))?.includes(file)) lastUnchangedKeyByFile.set(file, keyOf(entry))
      else changes.push({ entry, file, anchor: `${file} ${lastUnchangedKeyByFile.get(file)}` })
    }
  // A change's anchor is its file and the last unchanged message before it. Number the changes that share an anchor.
  return [...group(changes, ({ anchor }) => anchor).values()].flatMap((consecutive) =>
    consecutive.map(({ entry, file, anchor }, i) => ({
      entry,
      file,
      place: `${anchor} ${i} of ${consecutive.length}`,
    })),
  )
}

/** Returns 1 for equal texts, and less, down to 0, the more edits it takes to turn one into the other. */
const similarityOf = (a: string, b: string): number => 1 - distance(a, b) / Math.max(a.length, b.length)

/**
 * Flags an entry as `fuzzy`, and records in `previous` the English that it was translated from. An existing `previous`
 * is kept, so that after several rewordings it is still the English that the translator saw.
 */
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
