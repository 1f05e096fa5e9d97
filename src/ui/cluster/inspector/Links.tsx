import { ChevronRight, SlidersHorizontal } from 'lucide-react'
import { useState } from 'react'
import { describeLinkSettings } from '../../../content/narration/settings.ts'
import { formatNodeName, type ServerId } from '../../../core/base/ids.ts'
import type { LinkSettings } from '../../../core/simulation/settings.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { addIntervention } from '../../../services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { listServerLinks } from '../actions/server-actions.ts'
import { LinkForm } from './LinkForm.tsx'

interface Props {
  readonly frame: Frame
  readonly server: ServerId
}

/** Lists a server's links in both directions, with controls to cut, restore or configure each. */
export function ServerLinksSection({ frame, server }: Props) {
  const [open, setOpen] = useState<string | null>(null)
  const links = listServerLinks(frame, server)
  const cuts = links.filter(({ isCut }) => isCut).length
  return (
    <details className="inspector-links">
      <summary>
        <ChevronRight aria-hidden="true" /> Links{' '}
        <small>{cuts === 0 ? 'none cut' : `${cuts} of ${links.length} cut`}</small>
      </summary>
      <ul>
        {links.map(({ from, to, isCut }) => {
          const key = `${formatNodeName(from)} → ${formatNodeName(to)}`
          const own = frame.links.find((link) => link.from === from && link.to === to)?.settings ?? null
          return (
            <LinkRow
              key={key}
              name={key}
              from={from}
              to={to}
              cut={isCut}
              own={own}
              cluster={frame.settings}
              open={open === key}
              onOpen={() => setOpen(open === key ? null : key)}
            />
          )
        })}
      </ul>
    </details>
  )
}

interface LinkRowProps {
  readonly name: string
  readonly from: ServerId
  readonly to: ServerId
  readonly cut: boolean
  /** This link's overrides, or `null` if it uses the cluster's settings. */
  readonly own: LinkSettings | null
  readonly cluster: LinkSettings
  readonly open: boolean
  readonly onOpen: () => void
}

function LinkRow({ name, from, to, cut, own, cluster, open, onOpen }: LinkRowProps) {
  const run = useRun()
  return (
    <li>
      <span className="mono inspector-link-name">{name}</span>
      <span className="inspector-link-state" data-cut={cut ? '' : undefined}>
        {cut ? 'cut' : own === null ? 'works' : describeLinkSettings(own)}
      </span>
      <Button
        small
        onClick={() => addIntervention(run, { kind: cut ? 'Mend' : 'Cut', from, to })}
        aria-label={`${cut ? 'Repair' : 'Cut'} ${name}`}
      >
        {cut ? 'Repair' : 'Cut'}
      </Button>
      <Button small variant="quiet" label={`Settings of ${name}`} aria-expanded={open} onClick={onOpen}>
        <SlidersHorizontal />
      </Button>
      {open && <LinkForm from={from} to={to} own={own} cluster={cluster} onDone={onOpen} />}
    </li>
  )
}
