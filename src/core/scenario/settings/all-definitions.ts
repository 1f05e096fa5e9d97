// Joins each simulation setting's type and range with its label and description, and adds an on/off setting for each
// deliberate bug. This is separate from table.ts, which the page loads at startup, because the text loads on demand.

import { BUG_IDS, BUG_TRAITS } from '../../bugs/bugs.ts'
import { BUG_DEFINITIONS } from '../../bugs/definitions.ts'
import { msg } from '../../i18n/translate.ts'
import { BUG_TEXT } from '../bugs/text.ts'
import type { SettingDefinition, SettingKey } from './definition.ts'
import { SETTING_TEXT } from './setting-text.ts'
import { SETTING_TABLE } from './table.ts'

/** The definitions of all simulation settings, in display order. */
export const SETTING_DEFINITIONS: readonly SettingDefinition[] = [
  ...SETTING_TABLE.map((row) => ({ ...row, ...SETTING_TEXT[row.key as keyof typeof SETTING_TEXT] })),
  ...BUG_IDS.map((key): SettingDefinition => {
    const { number } = BUG_TRAITS[key]
    const { section } = BUG_DEFINITIONS[key]
    const { label, about } = BUG_TEXT[key]
    return {
      kind: 'switch',
      unit: '',
      group: msg('Rules you can break'),
      key,
      number,
      label,
      about,
      rule: section,
    }
  }),
]

const DEFINITIONS_BY_KEY = new Map(SETTING_DEFINITIONS.map((definition) => [definition.key, definition]))

/** Returns the label, type and valid range of a setting. */
export const getSettingDefinition = (key: SettingKey): SettingDefinition =>
  DEFINITIONS_BY_KEY.get(key) as SettingDefinition
