import { RAFT_RULE_SECTIONS } from '../../services/actions/settings.ts'
import { SettingsSheet } from './SettingsSheet.tsx'

/** Which rules of the paper and the dissertation hold, beyond §5. */
export function RulesDialog() {
  return (
    <SettingsSheet
      which="rules"
      groups={RAFT_RULE_SECTIONS}
      noWarningsText="No setting here breaks Raft’s promises."
    />
  )
}
