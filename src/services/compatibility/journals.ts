/**
 * Matches `"stops"` as an object's key (`{"stops":` or `,"stops":`) and as the start of a patch's path
 * (`"path":["stops"`). Quotes inside a JSON string are escaped, so no text of the user's can match.
 */
const FORMER_FIELD_NAME = /(?<=[{,])"stops"(?=:)|(?<="path":\[)"stops"/g

/**
 * Renames `stops`, as earlier versions called a scenario's `steps`, in a journal without parsing it. The length of the
 * text stays the same.
 */
export const upgradeJournal = (journal: string): string => journal.replace(FORMER_FIELD_NAME, '"steps"')
