import { ENVIRONMENT_SETTING_SECTIONS } from '../../services/actions/settings.ts'
import { SettingsSheet } from './SettingsSheet.tsx'

/** How fast the servers, the network and the clients are, and how much goes wrong. */
export function SettingsDialog() {
  return (
    <SettingsSheet
      which="settings"
      groups={ENVIRONMENT_SETTING_SECTIONS}
      noWarningsText="With these settings, a leader can keep its role."
    />
  )
}
