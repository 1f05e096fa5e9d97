import { revealInvisibleChars, sanitizeDisplayName } from '#core/base/visible.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'

/** Returns a scenario's name for display, translated if it is built in, or "Unnamed" if it is empty. */
export const formatScenarioTitle = (name: string): string =>
  name === '' ? t('Unnamed') : translateStoredName(name)

/** Truncates and cleans user input so that it is a valid scenario name. */
export const sanitizeNameInput = (text: string): string =>
  sanitizeDisplayName(text.slice(0, MAX_SCENARIO_NAME_LENGTH))

/**
 * Truncates user input to `maxLength` and strips the characters that links and files do not allow, keeping
 * line breaks.
 */
export const sanitizeMultilineInput = (text: string, maxLength: number): string =>
  text.slice(0, maxLength).replaceAll('\t', ' ').split('\n').map(removeInvisibleChars).join('\n')

/** `revealInvisibleChars` turns each invisible or control character into U+FFFD, which is then removed. */
const removeInvisibleChars = (line: string): string => revealInvisibleChars(line).replaceAll('\ufffd', '')

/** Converts a name to a file name: `Log repair, part 2` becomes `log-repair-part-2.whitewater.json`. */
export const toScenarioFileName = (name: string): string =>
  `${toFileNameStem(translateStoredName(name)) ?? 'scenario'}.whitewater.json`

/** Joins the words of a name with hyphens, in lowercase. Returns `undefined` if it has no letters or digits. */
export const toFileNameStem = (name: string): string | undefined =>
  name
    .toLowerCase()
    .match(/[\p{L}\p{N}\p{M}]+/gu)
    ?.join('-')
