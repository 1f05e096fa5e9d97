import { Ellipsis } from 'lucide-react'
import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { findConfigurationSource } from '../../../analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '../../../core/base/ids.ts'
import { Button } from '../../components/Button.tsx'
import { ToastErrorBoundary } from '../../errors/Part.tsx'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { listServerActions, QUICK_ACTION_COUNT } from '../actions/server-actions.ts'
import { type BoundingBox, positionServerToolbar } from './actions-place.ts'
import type { StageLayout } from './geometry.ts'
import { OverflowMenu } from './MoreActions.tsx'
import './server-actions.css'

/** A floating toolbar of actions next to the selected server. */
export function ServerToolbar({ layout, isBeside }: { layout: StageLayout; isBeside: boolean }) {
  const run = useRun()
  const id = useRunState(({ selection, tool }) =>
    selection?.kind === 'server' && tool !== 'partition' ? selection.server : null,
  )
  const frame = useThrottledRunState((state) => state.frame)
  const bar = useRef<HTMLDivElement>(null)
  const boxes = useOverlayBounds(bar, id)
  const server = id === null ? undefined : frame?.servers[id - 1]
  if (frame === null || server === undefined) return null
  const hasBadges = findConfigurationSource(frame.servers)?.members.next != null
  const { x: left, y: top } = positionServerToolbar(layout, server.id, { hasBadges, boxes, isBeside })
  const name = formatNodeName(server.id)
  return (
    <div className="server-actions" style={{ left, top }} role="toolbar" aria-label={name} ref={bar}>
      {listServerActions(run, frame, server)
        .slice(0, QUICK_ACTION_COUNT)
        .map(
          ({ kind, label, fullLabel = `${label} ${name}`, icon: Icon, hotkey, disabledReason, onSelect }) => (
            <Button
              key={kind}
              variant="quiet"
              small
              label={fullLabel}
              hotkey={hotkey}
              disabledReason={disabledReason}
              onClick={typeof onSelect === 'function' ? onSelect : undefined}
            >
              <Icon aria-hidden="true" />
            </Button>
          ),
        )}
      <OverflowButton key={server.id} id={server.id} />
    </div>
  )
}

/**
 * Measures the status chips and extra legend rows, relative to the stage, so that the toolbar can avoid them.
 */
function useOverlayBounds(bar: RefObject<HTMLElement | null>, id: ServerId | null): readonly BoundingBox[] {
  const [boxes, setBoxes] = useState<readonly BoundingBox[]>([])
  useLayoutEffect(() => {
    const stage = bar.current?.parentElement
    if (id === null || stage == null) return
    const measure = () => {
      const { left, top } = stage.getBoundingClientRect()
      const found = [...stage.querySelectorAll('.status-chips .chip, .legend[open] .legend-extensions')].map(
        (one) => {
          const box = one.getBoundingClientRect()
          return {
            left: box.left - left,
            top: box.top - top,
            right: box.right - left,
            bottom: box.bottom - top,
          }
        },
      )
      setBoxes(found)
    }
    // Most chips are not observed for size: the toolbar should not move when a number gains a digit.
    const observer = new ResizeObserver(measure)
    // The majority chip is the exception, because its width varies a lot.
    const watch = () => {
      for (const one of stage.querySelectorAll('.status-chips .majority, .legend')) observer.observe(one)
    }
    watch()
    measure()
    observer.observe(stage)
    const chips = new MutationObserver(() => {
      watch()
      measure()
    })
    for (const one of stage.querySelectorAll('.status-chips')) chips.observe(one, { childList: true })
    return () => {
      observer.disconnect()
      chips.disconnect()
    }
  }, [bar, id])
  return boxes
}

function OverflowButton({ id }: { id: ServerId }) {
  const [open, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const close = () => setOpen(false)
  return (
    <>
      <Button
        ref={button}
        variant="quiet"
        small
        label={`More for ${formatNodeName(id)}`}
        aria-haspopup="menu"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <Ellipsis aria-hidden="true" />
      </Button>
      {open && (
        <ToastErrorBoundary onError={close}>
          <OverflowMenu id={id} anchor={button.current} onClose={close} />
        </ToastErrorBoundary>
      )}
    </>
  )
}
