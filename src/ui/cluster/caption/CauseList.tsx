import { Popover } from '@base-ui/react/popover'
import { X } from 'lucide-react'
import { type RefObject, useContext, useLayoutEffect, useState } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import type { CauseTopic } from '#engine/protocol/protocol.ts'
import { getCauseListStore, type OpenCauseList } from '#services/actions/causes.ts'
import { Button } from '../../components/Button.tsx'
import { formatMillisWithoutUnit } from '../../components/format.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { CausalChainItem, useCausalChain } from '../causes/CausalChainList.tsx'
import { CausePaneContext } from './cause-pane-context.ts'
import { useCauseList } from './use-cause-list.ts'
import './why.css'

interface CauseListPopoverProps {
  /** The button that opened the list, and that gets the focus back. */
  readonly trigger: RefObject<HTMLElement | null>
  readonly list: OpenCauseList
  readonly onClose: () => void
}

/** The open list of causes in the font size of its button. It fills the layout's pane for it, or else floats. */
export function CauseListPopover({ trigger, list: { event, topic }, onClose }: CauseListPopoverProps) {
  const pane = useContext(CausePaneContext)
  const [fontSize, setFontSize] = useState<string>()
  useLayoutEffect(() => {
    // The list is rendered at the end of the page, where it cannot inherit the size.
    if (trigger.current !== null) setFontSize(getComputedStyle(trigger.current).fontSize)
  }, [trigger])
  return (
    <Popover.Root
      open
      onOpenChange={(_, { reason }) => {
        // The user needs the rest of the page to examine each cause.
        if (reason !== 'outside-press' && reason !== 'focus-out') onClose()
      }}
    >
      <Popover.Portal>
        <Popover.Positioner
          className="why-positioner"
          positionMethod="fixed"
          {...(pane === null ? placeAboveButton(trigger) : placeOverPane(pane))}
        >
          <Popover.Popup
            className={`why-list ${pane === null ? 'why-popup' : 'why-pane'}`}
            style={{ fontSize }}
            finalFocus={trigger}
          >
            <div className="why-header">
              <Popover.Title>{t('Why this happened')}</Popover.Title>
              <ReturnButton />
              <Popover.Close
                render={
                  <Button variant="quiet" label={t('Close')}>
                    <X />
                  </Button>
                }
              />
            </div>
            {event !== null && <Causes key={event} event={event} topic={topic} />}
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

const placeOverPane = (pane: HTMLElement): Popover.Positioner.Props => ({
  anchor: pane,
  side: 'bottom',
  sideOffset: ({ anchor }) => -anchor.height,
  collisionAvoidance: { side: 'none', align: 'none' },
})

const placeAboveButton = (button: CauseListPopoverProps['trigger']): Popover.Positioner.Props => ({
  anchor: () => button.current && atWindowEdge(button.current),
  side: 'top',
  align: 'end',
  sideOffset: 8,
  collisionPadding: 8,
})

/**
 * Returns an anchor at the right edge of the window, level with the top of the button's bar. A list above it
 * covers the side panel instead of the cluster and the logs.
 */
const atWindowEdge = (button: HTMLElement) => ({
  contextElement: button,
  getBoundingClientRect() {
    const { top, height } = (button.closest('.live-caption') ?? button).getBoundingClientRect()
    return new DOMRect(document.documentElement.clientWidth - 8, top, 0, height)
  },
})

/** The open list of causes as a panel, for views in which a popup would cover the ring. */
export function CauseListPanel() {
  const { list } = useCauseList()
  return (
    <div className="why-list">
      <div className="why-header">
        <h2>{t('Why this happened')}</h2>
        <ReturnButton />
      </div>
      {list?.event == null ? (
        <p>{t('Nothing has happened yet.')}</p>
      ) : (
        <Causes key={list.event} event={list.event} topic={list.topic} />
      )}
    </div>
  )
}

/** Returns the playhead to where it was when the list opened. */
function ReturnButton() {
  const run = useRun()
  const { list } = useStore(getCauseListStore(run))
  if (list === null) return null
  return (
    <Button variant="quiet" onClick={() => void run.player.seek(toRunPosition(list.position))}>
      {t('Back to {time} ms', { time: formatMillisWithoutUnit(list.position.at) })}
    </Button>
  )
}

/** How many causes are shown at each end of a long chain until it is expanded. */
const CAUSES_AT_EACH_END = 3

function Causes({ event, topic }: { event: number; topic: CauseTopic }) {
  const chain = useCausalChain(event, topic)
  const eventCount = useThrottledRunState(({ frame }) => frame?.eventCount ?? 0)
  const [showAll, setShowAll] = useState(false)
  if (chain === null) return <p>{t('Looking for the causes…')}</p>
  const hidden = showAll ? 0 : chain.length - 2 * CAUSES_AT_EACH_END
  const current = Math.max(...chain.map((link) => link.event).filter((other) => other < eventCount))
  const items = chain.map((link, i) => (
    <CausalChainItem key={i} link={link} isAtPlayhead={link.event === current} />
  ))
  if (hidden > 1)
    items.splice(
      CAUSES_AT_EACH_END,
      hidden,
      <li key="hidden">
        <button type="button" className="why-more" onClick={() => setShowAll(true)}>
          {t('Show {count} more causes', { count: hidden })}
        </button>
      </li>,
    )
  return (
    <>
      <ol className="causal-chain" aria-label={t('The event and its causes, latest first')}>
        {items}
      </ol>
      {chain.at(-1)?.origin === undefined && <p>{t('Earlier causes, if any, are not listed.')}</p>}
    </>
  )
}
