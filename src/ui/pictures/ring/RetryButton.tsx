import type { BarButton } from '#services/commands/bar-buttons.ts'
import { ActionButton } from '../../controls/actions/ActionButton.tsx'
import { formatLabels } from '../../controls/actions/button-labels.ts'
import type { ClientButton } from './scene/clients.ts'
import './ring-pane.css'

interface Props {
  readonly button: BarButton
  /** The space that the ring has kept for it. */
  readonly space: ClientButton
  /** The size of the ring's text, in CSS pixels. */
  readonly fontSize: number
}

/** The button beside the client that sends its unanswered command again. */
export function RetryButton({ button, space: { text, box }, fontSize }: Props) {
  return (
    <ActionButton
      className="retry-button presenter-only"
      style={{ left: box.x, top: box.y, minWidth: box.width, height: box.height, fontSize }}
      button={button}
      labels={[text, text]}
      title={formatLabels(button)[0]}
    />
  )
}
