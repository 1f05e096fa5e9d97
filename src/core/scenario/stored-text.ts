// Built-in scenarios and experiments store their text in English, marked with `msg`. Their links and files are
// therefore the same in every language, and can be recognized by name. These functions translate that text when it is
// shown. Text that a user wrote passes through, unless it happens to equal an English string that has a translation.

import { t } from '../i18n/translate.ts'

/** Returns the stored name of a scenario, site, experiment or series in the active language. */
export const translateStoredName = (name: string): string => t(name)

/** Returns the stored text of a step in the active language. */
export const translateStepText = (text: string): string => t(text)
