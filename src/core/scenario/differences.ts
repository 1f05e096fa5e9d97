import type { Settings } from '../simulation/settings.ts'

/** Returns only those `settings` whose values differ from `baseline`. */
export function diffSettings(baseline: Settings, settings: Settings): Partial<Settings> {
  const names = (Object.keys(settings) as (keyof Settings)[]).filter(
    (name) => settings[name] !== baseline[name],
  )
  return Object.fromEntries(names.map((name) => [name, settings[name]]))
}
