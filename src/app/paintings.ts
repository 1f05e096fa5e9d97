import { unreachable } from '../core/base/assert.ts'
import type { Orders, Painting, PaintingKind, Surface } from '../ui/canvas/painting.ts'
import { StagePainting } from '../ui/cluster/stage/stage-painting.ts'
import { TimelinePainting } from '../ui/cluster/timeline/timeline-painting.ts'

/** A new painting on a surface. */
export function makePainting<Kind extends PaintingKind>(what: Kind, surface: Surface): Painting<Orders[Kind]>
export function makePainting(what: PaintingKind, surface: Surface): Painting<never> {
  switch (what) {
    case 'stage':
      return new StagePainting(surface)
    case 'timeline':
      return new TimelinePainting(surface)
    default:
      return unreachable(what)
  }
}
