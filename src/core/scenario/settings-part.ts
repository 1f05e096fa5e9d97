import { type LinkSettings, type Settings, section5Defaults } from '../simulation/settings.ts'
import { Unreadable } from './bytes.ts'
import { differences } from './differences.ts'
import { type Fields, faultInFields, flag, oneOf, type Part, time, whole } from './part.ts'
import type { SettingRow } from './setting-row.ts'
import { LINK_KEYS, SETTINGS } from './settings-table.ts'

const parts = Object.fromEntries(SETTINGS.map((row) => [row.key, partOf(row)])) as Fields<Settings>

function partOf(row: SettingRow): Part<never> {
  if (row.kind === 'switch') return flag
  if (row.kind === 'choice') return oneOf(row.choices.map(({ value }) => value))
  return row.kind === 'time' ? time(row.min, row.max) : whole(row.min, row.max)
}

/** Some of the settings, each after its number. */
export const someSettings: Part<Partial<Settings>> = {
  faultIn: (value) => faultInFields(value, parts, []),
  write(to, settings) {
    const given = SETTINGS.filter(({ key }) => settings[key] !== undefined)
    to.varint(given.length)
    for (const { number, key } of given) (parts[key] as Part<unknown>).write(to.varint(number), settings[key])
  },
  read(from) {
    const settings: Record<string, unknown> = {}
    for (let left = from.varint(); left > 0; left--) {
      const number = from.varint()
      const row = SETTINGS.find((one) => one.number === number)
      if (row === undefined) throw new Unreadable('newer')
      settings[row.key] = parts[row.key].read(from)
    }
    return settings
  },
  serversIn: () => [],
}

/** All settings; links hold those that differ from §5. */
export const allSettings: Part<Settings> = {
  faultIn: (value) => faultInFields(value, parts, Object.keys(parts)),
  write: (to, settings) => someSettings.write(to, differences(section5Defaults, settings)),
  read: (from) => ({ ...section5Defaults, ...(someSettings.read(from) as Partial<Settings>) }),
  serversIn: () => [],
}

const linkParts = Object.fromEntries(LINK_KEYS.map((key) => [key, parts[key]])) as Fields<LinkSettings>

/** The settings that one link can have of its own. */
export const linkSettings: Part<LinkSettings> = {
  ...(someSettings as Part<LinkSettings>),
  faultIn: (value) => faultInFields(value, linkParts, LINK_KEYS),
}
