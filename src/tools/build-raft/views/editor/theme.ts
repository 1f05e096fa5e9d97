import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

/**
 * Styles the code editor of Build Raft, in the light and dark themes. It avoids the colors that stand for Raft terms
 * elsewhere on the page. So that color is not the only cue, a line that ran has a solid bar and the line at fault
 * has a double one.
 */
export const EDITOR_THEME = [
  EditorView.theme({
    // The margin leaves space for a marked line's bar. The negative indent makes a wrapped line continue further right.
    '.cm-line': { marginLeft: '4px', paddingLeft: '8ch', textIndent: '-7.5ch' },
    '.cm-gutters': { cursor: 'pointer' },
    '.cm-lineNumbers .cm-gutterElement': {
      minWidth: '3em',
      paddingRight: '0.6em',
      borderRadius: '0 0.75em 0.75em 0',
    },
    '.cm-gutterElement:hover': { background: 'var(--sunken)' },
    '.cm-gutterElement.line-breakpoint': {
      background: 'var(--ink)',
      color: 'var(--surface)',
      forcedColorAdjust: 'none',
    },
    '.line-ran': {
      marginLeft: '0',
      borderLeft: '4px solid var(--accent)',
      background: 'color-mix(in srgb, var(--accent) 11%, transparent)',
    },
    '.line-fault': {
      marginLeft: '0',
      borderLeft: '4px double var(--bad)',
      outline: '1px solid var(--bad)',
      outlineOffset: '-1px',
      background: 'var(--bad-bg)',
    },
    '.cm-tooltip-autocomplete ul li[aria-selected]': {
      background: 'var(--accent)',
      color: 'var(--accent-ink)',
    },
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.keyword, color: 'var(--accent)' },
      { tag: tags.self, color: 'var(--ink-2)' },
      { tag: [tags.string, tags.number, tags.bool, tags.null], color: 'var(--good)' },
      { tag: tags.comment, color: 'var(--ink-3)' },
      { tag: tags.definition(tags.propertyName), fontWeight: '650' },
    ]),
  ),
]
