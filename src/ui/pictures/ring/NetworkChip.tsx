import { WifiOff } from 'lucide-react'
import { describeSettingsChange } from '#content/narration/settings.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { setSelection } from '#services/selection/selection.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { showSelectionDetails } from '../../controls/show-panel.ts'
import { ChipWithDetails } from './ChipWithDetails.tsx'
import { findNetworkFaults, type NetworkFaults } from './network-faults.ts'
import './status-chips.css'

/**
 * A badge in the corner of the ring, which says that the network loses, duplicates or reorders messages. A click opens
 * the setting that causes it.
 */
export function NetworkChip() {
  const run = useRun()
  const details = useRunState(({ frame }) => {
    const faults = findNetworkFaults(frame)
    return faults && describeFaults(faults)
  })
  if (details === null) return null
  const status = t('Unreliable network')
  return (
    <ChipWithDetails
      className="chip altered network"
      label={t('{status}: {details}', { status, details })}
      onClick={() => showSetting(run)}
    >
      <WifiOff size={13} aria-hidden="true" />
      <span>
        {status}
        <small>{details}</small>
      </span>
    </ChipWithDetails>
  )
}

function describeFaults({ keys, settings, link }: NetworkFaults): string {
  const rates = describeSettingsChange(Object.fromEntries(keys.map((key) => [key, settings[key]])))
  if (link === null) return rates
  return t('{rates} from {sender} to {recipient}', {
    rates,
    sender: formatNodeName(link.from),
    recipient: formatNodeName(link.to),
  })
}

/**
 * Opens the settings dialog at the first fault rate that is above zero. If the faults are those of a link rather than
 * of the whole network, opens the details of the link's sender instead, which is where a link's rates are shown.
 */
function showSetting(run: Run): void {
  const faults = findNetworkFaults(run.state.getState().frame)
  if (faults === null) return
  if (faults.link === null) return openDialog('settings', faults.keys[0])
  setSelection(run, { kind: 'server', server: faults.link.from })
  showSelectionDetails()
}
