import { EditorView } from '@codemirror/view'
import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'react'
import { useElementSize } from '#ui/components/hooks/browser.ts'
import { useRunState } from '#ui/components/hooks/run-context.ts'
import { createEditor } from './editor/create-editor.ts'
import { findMovedLine, revealRange, setLineMarks } from './editor/line-marks.ts'
import {
  useFailureHere,
  useProgramError,
  useProgramSession,
  useProgramState,
  useShownEvent,
} from './program-context.ts'
import './build-raft.css'

/** Lets other parts of the page move the editor's cursor. */
export interface CodeEditorHandle {
  /** Focuses the editor with the cursor at the end of a line, which counts from 1. */
  goToLine(line: number): void
  /** Like `goToLine`, for a line of the code that last ran. Edits since then may have moved that line. */
  goToFault(line: number): void
}

/** The editor of the learner's Raft program. It highlights and scrolls to the lines that the displayed event ran. */
export function CodeEditor({ ref }: { readonly ref: Ref<CodeEditorHandle> }) {
  const session = useProgramSession()
  const host = useRef<HTMLDivElement>(null)
  const [view, setView] = useState<EditorView | null>(null)
  useLayoutEffect(() => {
    if (host.current === null) return
    const editor = createEditor(host.current, session)
    setView(editor)
    // Show changes that come from outside the editor, such as an opened file or an edit in another tab.
    const unsubscribe = session.state.subscribe(({ source }, before) => {
      const { doc } = editor.state
      if (source !== before.source && source !== doc.toString())
        editor.dispatch({ changes: { from: 0, to: doc.length, insert: source } })
    })
    return () => {
      unsubscribe()
      editor.destroy()
    }
  }, [session])
  useImperativeHandle(ref, () => ({
    goToFault(line) {
      if (view !== null) this.goToLine(findMovedLine(view.state, line))
    },
    goToLine(line) {
      if (view === null) return
      const anchor = getLine(view, line).to
      view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) })
      view.focus()
    },
  }))
  useLineMarks(view, useElementSize(host, {}).height)
  return <div className="build-raft-editor" ref={host} data-text-editor translate="no" />
}

/** Returns a line by its number, from 1, or the nearest line that exists. */
const getLine = ({ state: { doc } }: EditorView, line: number) =>
  doc.line(Math.max(1, Math.min(line, doc.lines)))

/**
 * Highlights the lines that ran and the line at fault, and scrolls to them. It does nothing while the editor's text
 * differs from the running code, because the line numbers would not match.
 * @param height The editor's height in pixels. When it changes, the lines are scrolled into view again.
 */
function useLineMarks(view: EditorView | null, height: number): void {
  const showsRunningCode = useProgramState(({ source, runningSource }) => source === runningSource)
  const playing = useRunState((state) => state.playing)
  const event = useShownEvent()
  // A line is at fault if the program hit an error there, or if a failed test blames it for the displayed event.
  const error = useProgramError()
  const testFailure = useFailureHere()
  const faultLine = testFailure?.finding.line ?? error?.line ?? null
  useEffect(() => {
    if (view === null || !showsRunningCode || height === 0) return
    const rangesBeforeError = error?.inspection?.ran
    const rangesThatRan = rangesBeforeError ?? event?.calls.flatMap((call) => call.ran) ?? []
    view.dispatch({ effects: setLineMarks.of({ ran: rangesThatRan, fault: faultLine }) })
    // Do not scroll away from code that the user is reading or writing, except to show a fault.
    const isInUse = view.hasFocus || (playing && view.dom.matches(':hover'))
    const handlerLines = event?.calls[0]?.lines
    if (faultLine !== null) reveal(view, faultLine, faultLine)
    else if (handlerLines !== undefined && rangesThatRan.length > 0 && !isInUse)
      reveal(view, handlerLines.first, handlerLines.last)
  }, [view, height, showsRunningCode, playing, event, error, faultLine])
}

function reveal(view: EditorView, firstLine: number, lastLine: number): void {
  const { from } = getLine(view, firstLine)
  // `lastLine` is above `firstLine` if the handler ended in a method that is declared earlier. Then show `firstLine`.
  const { to } = getLine(view, Math.max(firstLine, lastLine))
  view.dispatch({ effects: revealRange(from, to) })
}
