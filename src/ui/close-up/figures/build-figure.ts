import type { FigureId } from '#core/scenario/step.ts'
import type { Size } from '../../cluster/scene/geometry.ts'
import type { FigureOptions, FigureScene } from './figure.ts'
import { buildJointConsensusFigure, measureJointConsensusFigure } from './joint-consensus-figure.ts'
import { buildRolesFigure, measureRolesFigure } from './roles-figure.ts'
import { buildStateMachinesFigure, measureStateMachinesFigure } from './state-machines-figure.ts'
import { buildTermsFigure, measureTermsFigure } from './terms-figure.ts'

/**
 * Builds one figure. Of several, only the roles and the terms go together. The result has the size of the pane, unless
 * the figure would overlap itself there. It is then larger, and the pane has to scroll.
 */
export function buildFigure(ids: readonly FigureId[], options: FigureOptions): FigureScene & Size {
  const buildToFit = (
    measureEm: (options: FigureOptions) => Size,
    build: (options: FigureOptions) => FigureScene,
  ) => {
    const least = measureEm(options)
    const size = {
      width: Math.max(options.width, least.width * options.minFontSize),
      height: Math.max(options.height, least.height * options.minFontSize),
    }
    return { ...build({ ...options, ...size }), ...size }
  }
  if (ids.includes('state-machines')) return buildToFit(measureStateMachinesFigure, buildStateMachinesFigure)
  if (ids.includes('roles'))
    return buildToFit(measureRolesFigure, (sized) => buildRolesFigure(sized, ids.includes('terms')))
  if (ids.includes('terms')) return buildToFit(measureTermsFigure, buildTermsFigure)
  return buildToFit(measureJointConsensusFigure, buildJointConsensusFigure)
}
