import { groupRulesIntoSections, RULE_IDS, RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { UNSAFE_RAFT_VARIANTS, type UnsafeRaftVariant } from '#core/scenario/settings/unsafe-variants.ts'

/** A section of the Algorithm panel, and the ways to break its rules. */
export interface BugSection {
  readonly title: string
  readonly variants: readonly UnsafeRaftVariant[]
}

/** Every bug, listed once under the first rule that it affects, in the order of the Algorithm panel. */
const SECTIONS = groupRulesIntoSections(RULE_IDS, []).map(({ title, rules }) => ({
  title,
  variants: rules.flatMap((id) =>
    UNSAFE_RAFT_VARIANTS.filter(({ rules, alsoAffects }) => (rules[0] ?? alsoAffects?.[0]) === id),
  ),
}))

const normalize = (text: string): string => text.toLowerCase().replaceAll('-', '')

/**
 * Returns the bugs whose text, rules, section or command-line name contain every word of `query`, ignoring case and
 * hyphens. Omits empty sections.
 */
export function listBugSections(query: string): BugSection[] {
  const words = normalize(query).split(/\s+/)
  const matches = (title: string, { id, label, requirement, about, rule, rules }: UnsafeRaftVariant) => {
    const ruleTexts = rules.map((ruleId) => RULE_TEXT[ruleId].text)
    const text = normalize([title, id, label, requirement, about, rule, ...ruleTexts].join(' '))
    return words.every((word) => text.includes(word))
  }
  return SECTIONS.map(({ title, variants }) => ({
    title,
    variants: variants.filter((variant) => matches(title, variant)),
  })).filter(({ variants }) => variants.length > 0)
}
