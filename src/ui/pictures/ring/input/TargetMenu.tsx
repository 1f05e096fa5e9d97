import { useId } from 'react'
import type { PictureTarget } from '#services/selection/selection.ts'
import { useFrameAtLastIntervention, useRun } from '../../../components/hooks/run-context.ts'
import { LazyMenuPopup } from '../../../components/menu/LazyMenuPopup.tsx'
import type { InitialFocus } from '../../../components/menu/MenuPopup.tsx'
import { formatTarget } from '../../../components/selectors/target-names.ts'
import { type ListMenuItems, listAllMenuItems } from '../../../controls/actions/target-actions.ts'
import type { Point } from '../../common/geometry.ts'

/** What a context menu is about, and where it opens. */
export interface OpenMenu {
  readonly target: PictureTarget
  /** Its position in the viewport. */
  readonly at: Point
  readonly initialFocus: InitialFocus
}

interface TargetMenuProps extends OpenMenu {
  /** `undefined` offers every action. */
  readonly listItems: ListMenuItems | undefined
  readonly onClose: () => void
}

/** The context menu of a server, a message or a link. */
export function TargetMenu({
  target,
  at,
  initialFocus,
  listItems = listAllMenuItems,
  onClose,
}: TargetMenuProps) {
  const run = useRun()
  const titleId = useId()
  // The items follow the cluster's state as of the last edit or intervention, so that playback does not reorder them.
  const frame = useFrameAtLastIntervention()
  if (frame === null) return null
  const title = formatTarget(frame, target)
  return (
    <>
      <span id={titleId} hidden>
        {title}
      </span>
      <LazyMenuPopup
        items={[{ kind: 'group', label: title, items: listItems(run, frame, target) }]}
        anchor={{ getBoundingClientRect: () => new DOMRect(at.x, at.y) }}
        side="bottom"
        align="start"
        labelledBy={titleId}
        initialFocus={initialFocus}
        actsOnCluster
        onClose={onClose}
      />
    </>
  )
}
