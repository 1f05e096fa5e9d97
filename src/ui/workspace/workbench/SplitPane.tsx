import { ChevronLeft } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useState } from 'react'
import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { type PaneId, paneStore, resetPanes, updatePane } from '#services/ui-state/panes.ts'
import './debugger-layout.css'

/** The fixed properties of a resizable pane. */
export interface PaneDefinition {
  readonly id: PaneId
  /** The pane's name as it appears inside a sentence, such as "the timeline". */
  readonly name: string
  /** Whether the pane is to the right of its neighbor (`horizontal`) or below it (`vertical`). */
  readonly orientation: 'horizontal' | 'vertical'
  /** A CSS length or percentage. */
  readonly defaultSize: string
  /** Dragging the pane well below this size collapses it. */
  readonly minSizePx: number
  readonly neighborMinSizePx: number
}

interface Props {
  readonly pane: PaneDefinition
  readonly isOpen: boolean
  /** Called when the user drags the pane shut. By default, `paneStore` records that. */
  readonly onCollapse?: () => void
  /** The content that takes the space not used by the pane. */
  readonly neighbor: ReactNode
  /** The pane's content, which is unmounted while the pane is collapsed. */
  readonly children: ReactNode
}

/**
 * The width of the button that a collapsed column leaves behind, to reopen it. A collapsed row leaves nothing, because
 * the only one is the timeline, which has a button in the playback bar.
 */
const COLLAPSED_WIDTH_PX = 24

/** Lays out a pane and its neighbor with a draggable separator, and saves the user's changes in `paneStore`. */
export function SplitPane({ pane, isOpen, onCollapse, neighbor, children }: Props) {
  const { id, name, orientation, defaultSize, minSizePx, neighborMinSizePx } = pane
  const isColumn = orientation === 'horizontal'
  const collapsedSize = isColumn ? COLLAPSED_WIDTH_PX : 0
  const percent = useStore(paneStore, (panes) => panes[id].percent)
  const openSize = percent === undefined ? defaultSize : `${percent}%`
  const size = isOpen ? openSize : collapsedSize
  const collapsedContent = isColumn && <ExpandButton pane={pane} />

  // The panel manages its own size. It starts at `initialSize`, and later changes are applied through `resize`.
  const [initialSize] = useState(size)
  const panel = usePanelRef()
  const [appliedSize, setAppliedSize] = useState(size)
  useLayoutEffect(() => {
    if (size === appliedSize) return
    setAppliedSize(size)
    panel.current?.resize(size)
  }, [panel, size, appliedSize])

  const saveUserResize = (newPercent: number) => {
    if (!panel.current?.isCollapsed()) updatePane(id, { isOpen: true, percent: newPercent })
    else if (onCollapse) onCollapse()
    else updatePane(id, { isOpen: false })
  }
  return (
    <Group
      orientation={orientation}
      onLayoutChanged={(percentById, { isUserInteraction }) => {
        const newPercent = percentById[`pane-${id}`]
        if (isUserInteraction && newPercent !== undefined) saveUserResize(newPercent)
      }}
    >
      <Panel id={`beside-${id}`} className="pane" minSize={neighborMinSizePx} style={CLIP}>
        {neighbor}
      </Panel>
      <Separator
        className="pane-separator"
        aria-label={t('Resize {name}', { name })}
        disableDoubleClick
        onDoubleClick={() => resetPanes([id])}
      />
      <Panel
        id={`pane-${id}`}
        className="pane"
        panelRef={panel}
        collapsible
        collapsedSize={collapsedSize}
        defaultSize={initialSize}
        minSize={minSizePx}
        groupResizeBehavior={isColumn ? 'preserve-relative-size' : 'preserve-pixel-size'}
        style={CLIP}
      >
        {isOpen ? children : collapsedContent}
      </Panel>
    </Group>
  )
}

/** Turns off a panel's default scrolling, because each view inside it has its own scroll container. */
const CLIP = { overflow: 'clip' } as const

function ExpandButton({ pane: { id, name } }: Pick<Props, 'pane'>) {
  const label = t('Show {name}', { name })
  return (
    <button
      type="button"
      className="pane-expand"
      aria-label={label}
      title={label}
      onClick={() => updatePane(id, { isOpen: true })}
    >
      <ChevronLeft aria-hidden="true" />
    </button>
  )
}
