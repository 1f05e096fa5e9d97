// The list that the "Why?" button opens: an event and the chain of earlier events that caused it, latest
// first. Selecting a cause moves playback there. The list comes as a popover and as a plain panel.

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
import '../causes/causal-chain.css'

/** The space that the floating list keeps from its button's bar and from the edges of the window. */
const POPUP_MARGIN_PX = 8

interface CauseListPopoverProps {
  /** The button that opened the list, and that gets the focus back. */
  readonly trigger: RefObject<HTMLElement | null>
  readonly list: OpenCauseList
  readonly onClose: () => void
}

/**
 * Shows the list in the font size of its button. If the layout reserves a pane for the list, it covers that
 * pane. Otherwise, it floats above the button.
 */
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
        // Stay open when the user clicks or tabs outside the list, so that they can use the rest of the page to
        // examine a cause.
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

/** Covers the pane exactly, by placing the popover below it and then moving it up by the pane's height. */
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
  sideOffset: POPUP_MARGIN_PX,
  collisionPadding: POPUP_MARGIN_PX,
})

/**
 * Returns a virtual anchor at the right edge of the window, level with the caption bar that holds the button.
 * A list above that anchor covers the side panel instead of the cluster and the logs.
 */
const atWindowEdge = (button: HTMLElement) => ({
  contextElement: button,
  getBoundingClientRect() {
    const { top, height } = (button.closest('.live-caption') ?? button).getBoundingClientRect()
    return new DOMRect(document.documentElement.clientWidth - POPUP_MARGIN_PX, top, 0, height)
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

/** The button that moves playback to where it was when the list opened. */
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

/** Lists the causes of the event with index `event`. The middle of a long chain is folded into one button. */
function Causes({ event, topic }: { event: number; topic: CauseTopic }) {
  const chain = useCausalChain(event, topic)
  const eventCount = useThrottledRunState(({ frame }) => frame?.eventCount ?? 0)
  const [showAll, setShowAll] = useState(false)
  if (chain === null) return <p>{t('Looking for the causes…')}</p>
  const hiddenCount = showAll ? 0 : chain.length - 2 * CAUSES_AT_EACH_END
  const reachedEvents = chain.map((link) => link.event).filter((index) => index < eventCount)
  const latestReachedEvent = Math.max(...reachedEvents)
  const items = chain.map((link, i) => (
    <CausalChainItem key={i} link={link} isAtPlayhead={link.event === latestReachedEvent} />
  ))
  // A complete chain ends at an origin: an intervention, a setting or the initial state.
  const isCutShort = chain.at(-1)?.origin === undefined
  // A single cause is not folded, since the button would take its row anyway.
  if (hiddenCount > 1)
    items.splice(
      CAUSES_AT_EACH_END,
      hiddenCount,
      <li key="hidden">
        <button type="button" className="why-more" onClick={() => setShowAll(true)}>
          {t('Show {count} more causes', { count: hiddenCount })}
        </button>
      </li>,
    )
  return (
    <>
      <ol className="causal-chain" aria-label={t('The event and its causes, latest first')}>
        {items}
      </ol>
      {isCutShort && <p>{t('Earlier causes, if any, are not listed.')}</p>}
    </>
  )
}
