import type { Stage } from '#core/scenario/stages.ts'
import { type Syntax, textSyntax, unknownName } from './syntax.ts'

/** How a lesson writes each stage at which a step can stop. Saved lessons contain these names, so they must never change. */
export const STAGE_NAMES: Readonly<Partial<Record<Stage, string>>> = {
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
} satisfies Record<Exclude<Stage, 'copy' | 'heartbeats' | 'whole' | 'unknown'>, string>

/** Returns the name with which a lesson writes a stage. */
export const getStageName = (stage: Stage): string => STAGE_NAMES[stage] ?? stage

const normalize = (name: string): string => name.toLowerCase().replace(/[ -]/g, '')

/** A stage, such as `back up`. Capitals, spaces and hyphens make no difference. */
export const stageSyntax: Syntax<Stage> = {
  read(node) {
    const text = textSyntax.read(node)
    const stages = Object.keys(STAGE_NAMES) as Stage[]
    const stage = stages.find((stage) => normalize(getStageName(stage)) === normalize(text))
    return stage ?? unknownName(node.line, text, Object.values(STAGE_NAMES))
  },
  write: getStageName,
}
