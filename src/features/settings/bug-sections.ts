import { groupRulesIntoSections, RULE_IDS, RULE_TEXT } from '#content/algorithm/rule-text.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'

/** A section of the Algorithm panel, and the ways to break its rules. */
export interface BugSection {
  readonly title: string
  readonly bugs: readonly Bug[]
}

/** Returns the first rule that a bug breaks or, if it breaks none directly, the first that it affects. */
const getMainRule = ({ rules, alsoAffects }: Bug) => rules[0] ?? alsoAffects?.[0]

/** Every bug, listed once under its main rule, in the order of the Algorithm panel. */
const SECTIONS = groupRulesIntoSections(RULE_IDS, []).map(({ title, rules }) => ({
  title,
  bugs: rules.flatMap((id) => BUGS.filter((bug) => getMainRule(bug) === id)),
}))

const normalize = (text: string): string => text.toLowerCase().replaceAll('-', '')

/**
 * Returns the bugs whose text, rules, section or command-line name contain every word of `query`, ignoring case and
 * hyphens. Omits empty sections.
 */
export function listBugSections(query: string): BugSection[] {
  const words = normalize(query).split(/\s+/)
  const matches = (title: string, { name, label, requirement, about, section, rules }: Bug) => {
    const ruleTexts = rules.map((ruleId) => RULE_TEXT[ruleId].text)
    const text = normalize([title, name, label, requirement, about, section, ...ruleTexts].join(' '))
    return words.every((word) => text.includes(word))
  }
  return SECTIONS.map(({ title, bugs }) => ({
    title,
    bugs: bugs.filter((bug) => matches(title, bug)),
  })).filter(({ bugs }) => bugs.length > 0)
}
