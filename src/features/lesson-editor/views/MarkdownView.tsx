import { defaultKeymap } from '@codemirror/commands'
import { defineLanguageFacet, HighlightStyle, Language, syntaxHighlighting } from '@codemirror/language'
import { linter, lintGutter } from '@codemirror/lint'
import { EditorState, type Text } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { parser } from '@lezer/markdown'
import { type RefObject, useEffect, useRef, useState } from 'react'
import { describeLessonMistake, type LessonMistake } from '#content/user-lessons/read-lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { diffText } from '#services/lessons/lesson-repository.ts'
import { CODE_EDITOR_SETUP } from '#ui/components/code-editor.ts'
import { listProblems } from '../state/problems.ts'
import { useEditor } from './editor-context.ts'
import { FormatReference } from './FormatReference.tsx'

/** Without underlined headings, which the end of the front matter would look like. */
const MARKDOWN = new Language(defineLanguageFacet(), parser.configure({ remove: ['SetextHeading'] }))

const COLORS = HighlightStyle.define([
  { tag: [tags.heading, tags.strong], fontWeight: '700' },
  { tag: tags.emphasis, fontStyle: 'italic' },
  { tag: [tags.quote, tags.monospace, tags.labelName], color: 'var(--accent)' },
  { tag: [tags.comment, tags.url], color: 'var(--ink-3)' },
])

/** How long after the last key press the text is checked, in milliseconds. */
const CHECK_DELAY_MS = 400

const getLine = (doc: Text, line: number) => doc.line(Math.max(1, Math.min(line, doc.lines)))

function goToLine(view: EditorView, line: number): void {
  const { from } = getLine(view.state.doc, line)
  view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) })
  view.focus()
}

/**
 * The lesson's Markdown, with its problems at their lines and in a list. It opens at the selected step.
 * @param props.cursorLine Receives the 1-based line of the cursor.
 */
export function MarkdownView({ cursorLine }: { readonly cursorLine: RefObject<number | undefined> }) {
  const session = useEditor()
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<EditorView>(null)
  const [problems, setProblems] = useState<readonly LessonMistake[] | null>(null)
  useEffect(() => {
    const root = host.current?.shadowRoot ?? host.current?.attachShadow({ mode: 'open' })
    if (root === undefined) return
    const check = async (view: EditorView) => {
      const { doc } = view.state
      const isOutdated = () => editor.current !== view || view.state.doc !== doc
      const found = await trackWork(listProblems(doc.toString(), isOutdated))
      if (!isOutdated()) setProblems(found)
      return found.map(({ line, sentence }) => {
        const { from, to } = getLine(doc, line)
        return { from, to, message: sentence, severity: 'error' } as const
      })
    }
    let cursorMoveCount = 0
    const extensions = [
      CODE_EDITOR_SETUP,
      // Otherwise, a carriage return would be dropped, and positions would differ from those in the saved text.
      EditorState.lineSeparator.of('\n'),
      lineNumbers(),
      MARKDOWN,
      syntaxHighlighting(COLORS),
      linter(check, { delay: CHECK_DELAY_MS }),
      lintGutter(),
      keymap.of(defaultKeymap),
      EditorView.contentAttributes.of({ 'aria-label': t('Lesson in Markdown'), tabindex: '0' }),
      EditorView.updateListener.of(({ state, docChanged, selectionSet }) => {
        cursorLine.current = state.doc.lineAt(state.selection.main.head).number
        if (docChanged) session.write(state.doc.toString(), cursorMoveCount)
        else if (selectionSet && !editor.current?.composing) cursorMoveCount++
      }),
    ]
    const view = new EditorView({ doc: session.state.getState().text, extensions, parent: root, root })
    editor.current = view
    goToLine(view, session.findSelectedLine())
    // Undo and other tabs change the text too.
    const stop = session.state.subscribe(({ text }) => {
      const shown = view.state.doc.toString()
      if (text === shown) return
      const { start, length, text: insert } = diffText(shown, text)
      const selection = { anchor: start + insert.length }
      view.dispatch({ changes: { from: start, to: start + length, insert }, selection, scrollIntoView: true })
    })
    return () => {
      stop()
      editor.current = null
      view.destroy()
    }
  }, [session, cursorLine])
  return (
    <div className="editor-markdown">
      <div className="editor-markdown-text" ref={host} data-text-editor />
      <section className="editor-form" aria-label={t('Problems')}>
        <div role="status">
          {problems?.length === 0 && <p className="editor-hint">{t('No mistakes found.')}</p>}
          {problems?.map((problem, i) => (
            <button
              key={i}
              type="button"
              className="notice bad editor-problem"
              onClick={() => editor.current && goToLine(editor.current, problem.line)}
            >
              {describeLessonMistake(problem)}
            </button>
          ))}
        </div>
        <FormatReference />
      </section>
    </div>
  )
}
