import { acceptCompletion, autocompletion, type CompletionSource } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { javascriptLanguage } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import { t } from '#core/i18n/translate.ts'
import { CODE_EDITOR_SETUP } from '#ui/components/code-editor.ts'
import { SERVER_API } from '../../model/stages/server-api.ts'
import type { ProgramSession } from '../../state/program-session.ts'
import { LINE_MARKS, listBreakpoints } from './line-marks.ts'
import { EDITOR_THEME } from './theme.ts'

/**
 * Creates a CodeMirror editor for a learner's Raft program, which reports edits and breakpoints to `session`.
 * It goes in a shadow root of `host`, because the site's Content Security Policy allows CodeMirror's styles only there.
 */
export function createEditor(host: HTMLElement, session: ProgramSession): EditorView {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
  const runCode = () => {
    session.runCode()
    // This tells CodeMirror that the key was handled.
    return true
  }
  const extensions = [
    javascriptLanguage,
    history(),
    indentOnInput(),
    bracketMatching(),
    CODE_EDITOR_SETUP,
    autocompletion({ override: [completeMember], icons: false }),
    keymap.of([
      { key: 'Mod-s', run: runCode },
      { key: 'Tab', run: acceptCompletion },
      indentWithTab,
      ...defaultKeymap,
      ...historyKeymap,
    ]),
    EditorView.contentAttributes.of({
      'aria-label': t('Code'),
      'aria-description': EDITOR_HELP,
      tabindex: '0',
    }),
    EditorState.phrases.of({ Completions: t('Completions') }),
    EditorView.updateListener.of(({ state, startState, docChanged }) => {
      if (docChanged) session.edit(state.doc.toString())
      const breakpointLines = listBreakpoints(state)
      const oldCount = listBreakpoints(startState).length
      const mayHaveMoved = docChanged && oldCount > 0
      if (breakpointLines.length !== oldCount || mayHaveMoved) session.setBreakpoints(breakpointLines)
    }),
    LINE_MARKS,
    EDITOR_THEME,
  ]
  return new EditorView({ doc: session.state.getState().source, extensions, parent: root, root })
}

/** Explains the editor's features that have no visible control, to screen readers and in the API pane. */
export const EDITOR_HELP = t(
  'Select a line number or press F9 to pause after each handler that runs that line. To leave the editor, press Esc and then Tab.',
)

/** Matches a field, method or getter at the indentation of a class body, and captures its name. */
const MEMBER_DECLARATION = /^ {2}(?:get )?(\w+)(?: =|\()/gm

/** After `this.`, offers what `Server` provides and what the class declares, unless a whole name has been typed. */
const completeMember: CompletionSource = (context) => {
  const typed = context.matchBefore(/\bthis\.\w*/)?.text.slice('this.'.length)
  if (typed === undefined) return null
  const declared = context.state.doc.toString().matchAll(MEMBER_DECLARATION)
  const options = [
    ...SERVER_API.map(({ name, parameters }) => ({ label: name, detail: parameters })),
    ...[...declared].map(([, label = '']) => ({ label })),
  ]
  return options.some(({ label }) => label === typed) ? null : { from: context.pos - typed.length, options }
}
