import { BASIC_CLUSTER_SETTINGS, type LinkSettings, type Settings } from '../simulation/settings.ts'
import { DecodeError } from './bytes.ts'
import { diffSettings } from './differences.ts'
import {
  booleanCodec,
  type Codec,
  enumCodec,
  type FieldCodecs,
  integerCodec,
  microsCodec,
  validateFields,
} from './part.ts'
import type { SettingDefinition } from './setting-row.ts'
import { LINK_SETTING_KEYS, SETTING_DEFINITIONS } from './settings-table.ts'

const settingCodecs = Object.fromEntries(
  SETTING_DEFINITIONS.map((row) => [row.key, codecForSetting(row)]),
) as FieldCodecs<Settings>

function codecForSetting(row: SettingDefinition): Codec<never> {
  if (row.kind === 'switch') return booleanCodec
  if (row.kind === 'choice') return enumCodec(row.choices.map(({ value }) => value))
  return row.kind === 'time' ? microsCodec(row.min, row.max) : integerCodec(row.min, row.max)
}

/** Encodes a subset of the settings as a count followed by tag-value pairs. */
export const partialSettingsCodec: Codec<Partial<Settings>> = {
  validate: (value) => validateFields(value, settingCodecs, []),
  write(writer, settings) {
    const given = SETTING_DEFINITIONS.filter(({ key }) => settings[key] !== undefined)
    writer.varint(given.length)
    for (const { number, key } of given)
      (settingCodecs[key] as Codec<unknown>).write(writer.varint(number), settings[key])
  },
  read(reader) {
    const settings: Record<string, unknown> = {}
    for (let left = reader.varint(); left > 0; left--) {
      const number = reader.varint()
      const row = SETTING_DEFINITIONS.find((one) => one.number === number)
      if (row === undefined) throw new DecodeError('newer')
      settings[row.key] = settingCodecs[row.key].read(reader)
    }
    return settings
  },
  referencedServers: () => [],
}

/** Validates a complete `Settings` object and encodes only the values that differ from the §5 defaults. */
export const settingsCodec: Codec<Settings> = {
  validate: (value) => validateFields(value, settingCodecs, Object.keys(settingCodecs)),
  write: (writer, settings) =>
    partialSettingsCodec.write(writer, diffSettings(BASIC_CLUSTER_SETTINGS, settings)),
  read: (reader) => ({
    ...BASIC_CLUSTER_SETTINGS,
    ...(partialSettingsCodec.read(reader) as Partial<Settings>),
  }),
  referencedServers: () => [],
}

const linkSettingCodecs = Object.fromEntries(
  LINK_SETTING_KEYS.map((key) => [key, settingCodecs[key]]),
) as FieldCodecs<LinkSettings>

/** Encodes the network settings that override the defaults for one server-to-server link. */
export const linkSettingsCodec: Codec<LinkSettings> = {
  ...(partialSettingsCodec as Codec<LinkSettings>),
  validate: (value) => validateFields(value, linkSettingCodecs, LINK_SETTING_KEYS),
}
