// Every picture of a slide is a document of its own, for which the browser parses the styles anew. That takes longer
// than drawing it, so a picture gets only the rules that can apply to its slide.
//
// The rules are cut from the sheet's text, because `cssText` loses a shorthand that has a variable and is partly
// overridden.

import { escapeXml } from '#ui/sharing/svg-export/svg-attributes.ts'

/** A rule of a style sheet, or the text between two rules, such as the start of a media query. */
export interface StylePart {
  /** Escaped for XML. */
  readonly text: string
  /** For each of the rule's selectors, the classes without which it cannot match. */
  readonly requiredClasses: readonly (readonly string[])[]
}

const COMMENT = /\/\*.*?\*\//gs
/** Matches a rule that holds no other. */
const INNERMOST_RULE = /([^{};]+\{[^{}]*\})/
/** Matches the test of an attribute, or the argument of a pseudo-class such as `:not`, with one nested in it. */
const CONDITION = /\[[^\]]*\]|\((?:[^()]|\([^()]*\))*\)/g
const CLASS = /(?<=\.)[a-z][\w-]*/gi

/** Cuts a style sheet into parts for `selectStyles`. */
export const splitStyleSheet = (css: string): StylePart[] =>
  css
    .replace(COMMENT, '')
    .split(INNERMOST_RULE)
    .map((text, i) => {
      const isRule = i % 2 === 1
      const selectors = isRule ? text.slice(0, text.indexOf('{')).replace(CONDITION, '') : ''
      // A selector whose conditions are nested deeper is kept in any case.
      const plainSelectors = selectors.includes('(') ? [''] : selectors.split(',')
      return {
        text: escapeXml(text),
        requiredClasses: plainSelectors.map((selector) => selector.match(CLASS) ?? []),
      }
    })

/** Joins the parts that can apply to a document with only these classes. The result is escaped for XML. */
export const selectStyles = (parts: readonly StylePart[], classes: ReadonlySet<string>): string =>
  parts
    .filter(({ requiredClasses }) =>
      requiredClasses.some((names) => names.every((name) => classes.has(name))),
    )
    .map(({ text }) => text)
    .join('')
