// Putting the course's many thousand terms into MiniSearch's tree takes longer than hundreds of searches. So a
// document only counts its terms, and each search hands MiniSearch the small part of the index that it reads.

import { mean, union } from 'd3-array'
import MiniSearch, { type AsPlainObject, type SearchOptions, type SearchResult } from 'minisearch'

const FIELDS = ['heading', 'text'] as const

/** For each of a document's fields, the terms of each of its texts, with repeats. */
export type TermDocument = Readonly<Record<(typeof FIELDS)[number], readonly (readonly string[])[]>>

interface TermSearchOptions extends Pick<SearchOptions, 'boost' | 'boostTerm'> {
  /** Whether a query's term also matches longer ones. */
  readonly prefix: (term: string) => boolean
}

/** Ranks documents by BM25. A document's ID is its position in the list. */
export class TermIndex {
  /** How often each term occurs, by field and then by document. */
  private readonly counts: readonly (readonly ReadonlyMap<string, number>[])[]
  private readonly documentCount: number
  /** For MiniSearch, a field's length is the number of its distinct terms. */
  private readonly averageLengths: number[]

  constructor(documents: readonly TermDocument[]) {
    this.documentCount = documents.length
    this.counts = FIELDS.map((field) => documents.map((document) => countTerms(document[field])))
    this.averageLengths = this.counts.map((documents) => mean(documents, ({ size }) => size) ?? 0)
  }

  /** Returns the documents that have any of some distinct terms, best first. */
  search(terms: readonly string[], options: TermSearchOptions): SearchResult[] {
    const indexed = union(terms.flatMap((term) => (options.prefix(term) ? this.listTermsFrom(term) : term)))
    const engine = MiniSearch.loadJS(this.extract([...indexed]), { fields: [...FIELDS] })
    return engine.search('', { ...options, tokenize: () => [...terms] })
  }

  private listTermsFrom(prefix: string): string[] {
    return this.counts
      .flat()
      .flatMap((counts) => [...counts.keys()].filter((term) => term.startsWith(prefix)))
  }

  /** Returns the index as MiniSearch would serialize it, but with only these terms and the documents that have them. */
  private extract(terms: readonly string[]): AsPlainObject {
    const documentIds: AsPlainObject['documentIds'] = {}
    const fieldLength: AsPlainObject['fieldLength'] = {}
    const findOccurrences = (term: string, documents: TermIndex['counts'][number]) => {
      const countById: Record<number, number> = {}
      documents.forEach((counts, id) => {
        const count = counts.get(term)
        if (count === undefined) return
        countById[id] = count
        documentIds[id] = id
        fieldLength[id] ??= this.counts.map((field) => field[id]?.size ?? 0)
      })
      return countById
    }
    return {
      serializationVersion: 2,
      index: terms.map((term) => [
        term,
        Object.fromEntries(this.counts.map((documents, field) => [field, findOccurrences(term, documents)])),
      ]),
      documentIds,
      fieldLength,
      averageFieldLength: this.averageLengths,
      documentCount: this.documentCount,
      nextId: this.documentCount,
      fieldIds: Object.fromEntries(FIELDS.map((field, id) => [field, id])),
      storedFields: {},
    }
  }
}

function countTerms(texts: TermDocument['text']): Map<string, number> {
  const counts = new Map<string, number>()
  for (const terms of texts) for (const term of terms) counts.set(term, (counts.get(term) ?? 0) + 1)
  return counts
}
