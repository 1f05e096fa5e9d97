import { RAFT_RULE_SECTIONS } from '../../services/actions/settings.ts'
import { SettingsSheet } from './SettingsSheet.tsx'

/** Edits the protocol rules: extensions beyond Raft §5, and safety rules that can be broken on purpose. */
export function RulesDialog() {
  return (
    <SettingsSheet
      which="rules"
      groups={RAFT_RULE_SECTIONS}
      noWarningsText="No setting here breaks Raft’s promises."
    />
  )
}
