import type { FigureId } from '#core/scenario/step.ts'
import type { Size } from '../../common/geometry.ts'
import type { FigureOptions, FigureScene } from './figure.ts'
import { buildJointConsensusFigure, measureJointConsensusFigure } from './joint-consensus-figure.ts'
import { buildRolesFigure, measureRolesFigure } from './roles-figure.ts'
import { buildStateMachinesFigure, measureStateMachinesFigure } from './state-machines-figure.ts'
import { buildTermsFigure, measureTermsFigure } from './terms-figure.ts'

/**
 * Builds the shapes of one of the Raft paper's figures from the running simulation: `state-machines` is Figure 1,
 * `roles` Figure 4, `terms` Figure 5 and `joint-consensus` Figure 11. If `ids` has several, the first in that order is
 * built, except that the terms can be a bar under the roles.
 *
 * The result has the size in `options`, unless the figure needs more even at the smallest font size. It is then larger,
 * and its pane has to scroll.
 */
export function buildFigure(ids: readonly FigureId[], options: FigureOptions): FigureScene & Size {
  const buildToFit = (
    measureEm: (options: FigureOptions) => Size,
    build: (options: FigureOptions) => FigureScene,
  ) => {
    const minSizeEm = measureEm(options)
    const size = {
      width: Math.max(options.width, minSizeEm.width * options.minFontSize),
      height: Math.max(options.height, minSizeEm.height * options.minFontSize),
    }
    return { ...build({ ...options, ...size }), ...size }
  }
  if (ids.includes('state-machines')) return buildToFit(measureStateMachinesFigure, buildStateMachinesFigure)
  if (ids.includes('roles'))
    return buildToFit(measureRolesFigure, (sized) => buildRolesFigure(sized, ids.includes('terms')))
  if (ids.includes('terms')) return buildToFit(measureTermsFigure, buildTermsFigure)
  return buildToFit(measureJointConsensusFigure, buildJointConsensusFigure)
}
