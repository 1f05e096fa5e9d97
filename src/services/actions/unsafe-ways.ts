import { UNSAFE_RAFT_VARIANTS, type UnsafeRaftVariant } from '../../core/scenario/settings/unsafe-variants.ts'
import { RAFT_RULE_SECTIONS } from './settings.ts'

const BREAKABLE_RULE_SETTINGS = RAFT_RULE_SECTIONS.flatMap(({ name, rows }) =>
  name === 'Rules you can break' ? rows : [],
)

/**
 * The unsafe Raft variants that are enabled by a value of a regular setting, rather than by their own switch
 * under "Rules you can break".
 */
export const UNSAFE_VALUES_OF_REGULAR_SETTINGS: readonly UnsafeRaftVariant[] = UNSAFE_RAFT_VARIANTS.filter(
  (variant) => !BREAKABLE_RULE_SETTINGS.some(({ key }) => key === variant.key),
)
