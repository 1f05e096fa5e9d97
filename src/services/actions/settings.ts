import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { SETTING_DEFINITIONS } from '#core/scenario/settings/all-definitions.ts'
import type { SettingDefinition, SettingGroup, SettingKey } from '#core/scenario/settings/definition.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { lacksEntryOfOwnTerm } from './cluster.ts'
import { addIntervention, addInterventions } from './edit.ts'
import { findWorkingLeader, suggestCommand } from './suggestions.ts'

/** A titled group of settings in a settings dialog. */
interface SettingsSection {
  readonly name: SettingGroup
  readonly rows: readonly SettingDefinition[]
}

const buildSections = (...names: readonly SettingGroup[]): readonly SettingsSection[] =>
  names.map((name) => ({ name, rows: SETTING_DEFINITIONS.filter(({ group }) => group === name) }))

/** One tab of the settings dialog. */
export interface SettingsPage {
  readonly title: string
  readonly sections: readonly SettingsSection[]
}

/** The tabs of the settings dialog. The deliberate bugs have their own dialog. */
export const SETTINGS_PAGES: readonly [SettingsPage, ...SettingsPage[]] = [
  { title: t('Network and timing'), sections: buildSections('Timing', 'Network', 'Clients') },
  {
    title: t('Raft options'),
    sections: buildSections(
      'Elections',
      'Log compaction',
      'Membership',
      'Sessions',
      'Reads',
      'Performance',
      'Disks',
    ),
  },
]

/** The settings of a new scenario. */
export const DEFAULT_SCENARIO_SETTINGS: Settings = FRESH_SCENARIO.settings

function pickChangedSettings(current: Settings, wanted: Partial<Settings>): Partial<Settings> {
  const keys = (Object.keys(wanted) as SettingKey[]).filter((key) => wanted[key] !== current[key])
  return Object.fromEntries(keys.map((key) => [key, wanted[key]]))
}

/**
 * Adds an intervention that changes settings from the displayed position onward. Does nothing if no value
 * differs.
 *
 * ReadIndex and lease reads wait until the leader has committed an entry from its own term (Thesis §6.4).
 * Choosing them therefore also turns on the no-op entry that each new leader appends, unless `wanted` sets
 * `noOp` itself.
 */
export function changeRunSettings(run: Run, wanted: Partial<Settings>): void {
  run.withSettledFrame((frame) => {
    const settings = pickChangedSettings(frame.settings, wanted)
    if (needsNoOp(settings) && !frame.settings.noOp && wanted.noOp === undefined)
      changeWithNoOp(run, frame, settings)
    else if (Object.keys(settings).length > 0) addIntervention(run, { kind: 'Change', settings })
  })
}

const needsNoOp = ({ reads, followerReads }: Partial<Settings>): boolean =>
  reads === 'readIndex' || reads === 'lease' || followerReads === 'readIndex'

/**
 * Turns on the no-op along with `settings`, and explains why in a toast. Only future leaders will append a
 * no-op, so if the current leader has no entry from its term, this also sends it a command.
 */
function changeWithNoOp(run: Run, frame: Frame, settings: Partial<Settings>): void {
  const change = { kind: 'Change', settings: { ...settings, noOp: true } } as const
  const server = findWorkingLeader(frame)
  if (server === null || !lacksEntryOfOwnTerm(frame)) {
    showToast(t('These reads wait until the leader commits an entry, so the no-op is now on.'))
    return addIntervention(run, change)
  }
  const command = suggestCommand(run.state.getState().scenario)
  showToast(
    t('These reads wait until the leader commits an entry, so the no-op is now on and {command} is sent.', {
      command: formatCommandAsInLog(command),
    }),
  )
  addInterventions(run, [change, { kind: 'Command', server, command }])
}
