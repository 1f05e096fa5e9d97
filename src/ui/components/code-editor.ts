import { EditorView, highlightSpecialChars } from '@codemirror/view'

/**
 * Replaces the selection with the typed text, instead of letting the browser do so. Chrome would copy the replaced
 * text's style into a `style` attribute, which the Content Security Policy forbids. Returns whether it took the input.
 */
function typeOverSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (inputType !== 'insertText' || data === null || view.state.selection.main.empty) return false
  view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true })
  return true
}

/**
 * The input handling and the colors of a CodeMirror editor, in both themes. Each editor lives in a shadow root, where
 * the Content Security Policy lets it add its styles. The page's style sheets do not apply there, but their CSS
 * variables are inherited.
 */
export const CODE_EDITOR_SETUP = [
  EditorView.domEventHandlers({
    beforeinput: typeOverSelection,
    // Returning true stops CodeMirror from inserting the text of a dropped file. The page opens that file itself.
    drop: ({ dataTransfer }) => (dataTransfer?.files.length ?? 0) > 0,
  }),
  highlightSpecialChars(),
  EditorView.lineWrapping,
  EditorView.theme({
    '&': { height: '100%', color: 'var(--ink)' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { fontFamily: 'var(--font-data)', fontVariantLigatures: 'none', lineHeight: '1.5' },
    '.cm-content': { caretColor: 'var(--ink)' },
    '.cm-gutters': { border: 'none', background: 'var(--surface)', color: 'var(--ink-3)' },
    '.cm-tooltip': { border: '1px solid var(--line-strong)', background: 'var(--surface)' },
  }),
]
