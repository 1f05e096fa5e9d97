import { ENVIRONMENT_SETTING_SECTIONS } from '../../services/actions/settings.ts'
import { SettingsSheet } from './SettingsSheet.tsx'

/** Edits the timing and fault rates of the servers, the network and the clients. */
export function SettingsDialog() {
  return (
    <SettingsSheet
      which="settings"
      groups={ENVIRONMENT_SETTING_SECTIONS}
      noWarningsText="With these settings, a leader can keep its role."
    />
  )
}
