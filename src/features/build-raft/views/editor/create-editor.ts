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

/** Creates an editor of a session's program. The Content Security Policy allows its styles only in a shadow root. */
export function createEditor(host: HTMLElement, session: ProgramSession): EditorView {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
  const run = () => {
    session.runCode()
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
      { key: 'Mod-s', run },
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
      const lines = listBreakpoints(state)
      const oldCount = listBreakpoints(startState).length
      if (lines.length !== oldCount || (docChanged && oldCount > 0)) session.setBreakpoints(lines)
    }),
    LINE_MARKS,
    EDITOR_THEME,
  ]
  return new EditorView({ doc: session.state.getState().source, extensions, parent: root, root })
}

/** What cannot be seen of the editor. */
export const EDITOR_HELP = t(
  'Select a line number or press F9 to pause after each handler that runs that line. To leave the editor, press Esc and then Tab.',
)

/** After `this.`, offers what `Server` provides and what the class declares. A name that is complete needs no list. */
const completeMember: CompletionSource = (context) => {
  const typed = context.matchBefore(/\bthis\.\w*/)?.text.slice('this.'.length)
  if (typed === undefined) return null
  const declared = context.state.doc.toString().matchAll(/^ {2}(?:get )?(\w+)(?: =|\()/gm)
  const options = [
    ...SERVER_API.map(({ name, parameters }) => ({ label: name, detail: parameters })),
    ...[...declared].map(([, label = '']) => ({ label })),
  ]
  return options.some(({ label }) => label === typed) ? null : { from: context.pos - typed.length, options }
}
