import { revealInvisibleChars, sanitizeName } from '../../core/base/visible.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '../../core/scenario/scenario.ts'

/** What a scenario without a name is called. */
export const formatScenarioTitle = (name: string): string => (name === '' ? 'Unnamed' : name)

/** What the viewer typed, as a name that links and files can hold. */
export const sanitizeNameInput = (text: string): string =>
  sanitizeName(text.slice(0, MAX_SCENARIO_NAME_LENGTH))

/** What the viewer typed or pasted, as a text of several lines that links and files can hold. */
export const sanitizeMultilineInput = (text: string, maxLength: number): string =>
  text
    .slice(0, maxLength)
    .replaceAll('\t', ' ')
    .split('\n')
    .map((line) => revealInvisibleChars(line).replaceAll('\ufffd', ''))
    .join('\n')

/** `Log repair, part 2` as `log-repair-part-2.whitewater.json`. */
export function toScenarioFileName(name: string): string {
  const words = name.toLowerCase().match(/[\p{L}\p{N}\p{M}]+/gu) ?? ['scenario']
  return `${words.join('-')}.whitewater.json`
}
