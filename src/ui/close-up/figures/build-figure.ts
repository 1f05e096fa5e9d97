import type { FigureId } from '#core/scenario/step.ts'
import type { FigureOptions, FigureScene } from './figure.ts'
import { buildJointConsensusFigure } from './joint-consensus-figure.ts'
import { buildRolesFigure } from './roles-figure.ts'
import { buildStateMachinesFigure } from './state-machines-figure.ts'
import { buildTermsFigure } from './terms-figure.ts'

/** Builds one figure. Of several, only the roles and the terms go together. */
export function buildFigure(ids: readonly FigureId[], options: FigureOptions): FigureScene {
  if (ids.includes('state-machines')) return buildStateMachinesFigure(options)
  if (ids.includes('roles')) return buildRolesFigure(options, ids.includes('terms'))
  return ids.includes('terms') ? buildTermsFigure(options) : buildJointConsensusFigure(options)
}
