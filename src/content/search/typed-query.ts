// Helpers for the text in a search field. They are separate from the search, so that they work before it has loaded.

/** A longer query, such as a pasted text, is cut to this many characters, because it would take long to search. */
const MAX_QUERY_LENGTH = 300

/** Returns the part of a search field's text that is searched for. */
export const limitQuery = (typed: string): string => typed.trimStart().slice(0, MAX_QUERY_LENGTH)

/** Guesses the locale of a query: Chinese if it has a Chinese character, or else English. */
export const getQueryLocale = (query: string): string => (/\p{sc=Han}/u.test(query) ? 'zh-CN' : 'en')
