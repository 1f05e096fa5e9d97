import type { StepStage } from '#analysis/episodes/step-stages.ts'
import { type Syntax, textSyntax, unknownName } from './syntax.ts'

/** How a lesson writes each stage. Saved lessons contain these names, so they must never change. */
export const STAGE_NAMES: Readonly<Record<StepStage, string>> = {
  timeOut: 'time out',
  campaign: 'campaign',
  newTerm: 'new term',
  compare: 'compare',
  vote: 'vote',
  outcome: 'outcome',
  announce: 'announce',
  append: 'append',
  send: 'send',
  store: 'store',
  resend: 'resend',
  commit: 'commit',
  reply: 'reply',
  learn: 'learn',
  request: 'request',
  stepDown: 'step down',
  reject: 'reject',
  backUp: 'back up',
  match: 'match',
  delete: 'delete',
  apply: 'apply',
  otherRepair: 'other repair',
  roleChange: 'role change',
  stuck: 'stuck',
  event: 'event',
}

const normalize = (name: string): string => name.toLowerCase().replace(/[ -]/g, '')

/** A stage, such as `back up`. Capitals, spaces and hyphens make no difference. */
export const stageSyntax: Syntax<StepStage> = {
  read(node) {
    const text = textSyntax.read(node)
    const stages = Object.keys(STAGE_NAMES) as StepStage[]
    const stage = stages.find((stage) => normalize(STAGE_NAMES[stage]) === normalize(text))
    return stage ?? unknownName(node.line, text, Object.values(STAGE_NAMES))
  },
  write: (stage) => STAGE_NAMES[stage],
}
