/**
 * Renames a scenario's `stops` to `steps` in a saved edit history, both as a key and in the path of a patch. Quotes
 * inside a JSON string are escaped, so no text of the user's can match. The length stays the same.
 */
export const upgradeJournal = (journal: string): string =>
  journal.replace(/(?<=[{,])"stops"(?=:)|(?<="path":\[)"stops"/g, '"steps"')
