// The toolbars that the action bar shows while something on the ring is selected: their shared layout, and the buttons
// for a message, a site and a network link.

import { Info, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { formatMessageTitle } from '#content/narration/messages.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Site } from '#core/simulation/model/topology.ts'
import type { LinkOrWall } from '#engine/client/run/state.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { listSiteActions } from '#services/actions/sites.ts'
import { setSelection } from '#services/selection/selection.ts'
import { Button } from '../../components/Button.tsx'
import { CommandButton } from '../../components/CommandButton.tsx'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { formatLinkName, formatRoute } from '../../components/selectors/target-names.ts'
import { showSelectionDetails } from '../show-panel.ts'
import { MessageActions } from './MessageActions.tsx'
import { listFeatureMessageActions, listLinkActions } from './target-actions.ts'
import './action-bar.css'

interface Props {
  /** The toolbar's accessible name. */
  readonly label: string
  /** The name of the selected object, shown before the buttons. */
  readonly title?: string
  /** A second line below the title. */
  readonly subtitle?: string
  /** Whether to offer a button that opens the selection in the side panel. */
  readonly hasDetails?: boolean
  readonly children: ReactNode
}

/** Lays out a toolbar: Deselect and the title, the action buttons (`children`), and an optional Details button. */
export function SelectionToolbar({ label, title, subtitle, hasDetails = false, children }: Props) {
  const run = useRun()
  return (
    <div className="action-row selection-toolbar" role="toolbar" aria-label={label}>
      <Button variant="quiet" label={t('Deselect')} hotkey="Esc" onClick={() => setSelection(run, null)}>
        <X aria-hidden="true" />
      </Button>
      {title !== undefined && (
        <b>
          {title} {subtitle !== undefined && <small>{subtitle}</small>}
        </b>
      )}
      {children}
      {hasDetails && (
        <Button
          variant="quiet"
          className="selection-details"
          aria-label={t('Details')}
          title={t('Show and edit the details in the debugger')}
          onClick={showSelectionDetails}
        >
          <Info aria-hidden="true" />
          <span>{t('Details')}</span>
        </Button>
      )}
    </div>
  )
}

/** Returns the names of a message's toolbar: the message's kind, above its sender and recipient. */
export const nameMessageToolbar = (flight: InFlightMessage) => ({
  label: t('Message'),
  title: formatMessageTitle(flight.message.kind),
  subtitle: formatRoute(flight),
})

/**
 * Buttons that act on an in-flight message. Optional features add actions of their own. A feature's action that has an
 * icon belongs in the side panel, so it appears here, as an icon button, only if `hasDetails` is false.
 */
export function MessageToolbar({ flight, hasDetails }: { flight: InFlightMessage; hasDetails: boolean }) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const featureActions = frame === null ? [] : listFeatureMessageActions(run, frame, flight)
  return (
    <SelectionToolbar {...nameMessageToolbar(flight)} hasDetails={hasDetails}>
      <MessageActions message={flight.id} />
      {featureActions
        .filter(({ Icon }) => Icon === undefined || !hasDetails)
        .map(({ label, Icon, disabledReason, onSelect }) => (
          <Button
            key={label}
            variant="quiet"
            // The `label` prop makes an icon-only button.
            {...(Icon && { label })}
            disabledReason={disabledReason}
            onClick={onSelect}
          >
            {Icon === undefined ? label : <Icon />}
          </Button>
        ))}
    </SelectionToolbar>
  )
}

/** Buttons that crash, restart, disconnect or reconnect a whole site. */
export function SiteToolbar({ site }: { site: Site }) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const name = translateStoredName(site.name)
  return (
    <SelectionToolbar label={t('Site {site}', { site: name })} title={name}>
      {(frame === null ? [] : listSiteActions(frame, site)).map(({ label, intervention }, i) => (
        <Button
          // Keyed by position, so that the focus stays when Crash turns into Restart.
          key={String(i)}
          variant="quiet"
          aria-label={`${label} ${name}`}
          disabledReason={frame?.end === null ? null : t('The run has ended.')}
          onClick={() => addIntervention(run, intervention)}
        >
          {label}
        </Button>
      ))}
      <CommandButton command="dialog.sites" variant="quiet">
        {t('Edit sites…')}
      </CommandButton>
    </SelectionToolbar>
  )
}

/** Buttons that cut the link between two servers in both directions or only one, or restore it. The wall has only Heal. */
export function LinkToolbar({ link }: { link: LinkOrWall }) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const actions = frame === null ? [] : listLinkActions(run, frame, link)
  return (
    <SelectionToolbar
      label={formatLinkName(link)}
      title={link === 'wall' ? formatLinkName(link) : link.map(formatNodeName).join('–')}
    >
      {actions.map(({ cut, label, isCurrent, disabledReason, onSelect }) => (
        <Button
          key={cut}
          variant="quiet"
          // The three kinds of cut are toggle buttons. Restore (`'none'`) is a plain button.
          aria-pressed={cut === 'none' ? undefined : isCurrent}
          disabledReason={cut === 'none' && isCurrent ? t('The link is not cut.') : disabledReason}
          onClick={onSelect}
        >
          {label}
        </Button>
      ))}
    </SelectionToolbar>
  )
}
