import { EditorView } from '@codemirror/view'
import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'react'
import { useElementSize } from '#ui/hooks/browser.ts'
import { useRunState } from '#ui/hooks/run-context.ts'
import { createEditor } from './editor/create-editor.ts'
import { findMovedLine, revealRange, setLineMarks } from './editor/line-marks.ts'
import {
  useFailureHere,
  useProgramError,
  useProgramSession,
  useProgramState,
  useShownEvent,
} from './program-context.ts'

/** Lets other parts of the page lead to the code. */
export interface CodeEditorHandle {
  /** Focuses the editor with the cursor at the end of a line, which counts from 1. */
  goToLine(line: number): void
  /** Like `goToLine`, for the line of a finding, which may have moved since the code ran. */
  goToFault(line: number): void
}

/** The editor of the open program. It marks and follows the lines that the displayed event ran. */
export function CodeEditor({ ref }: { readonly ref: Ref<CodeEditorHandle> }) {
  const session = useProgramSession()
  const host = useRef<HTMLDivElement>(null)
  const [view, setView] = useState<EditorView | null>(null)
  useLayoutEffect(() => {
    if (host.current === null) return
    const editor = createEditor(host.current, session)
    setView(editor)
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

const getLine = ({ state: { doc } }: EditorView, line: number) =>
  doc.line(Math.max(1, Math.min(line, doc.lines)))

function useLineMarks(view: EditorView | null, height: number): void {
  const isRunning = useProgramState(({ source, runningSource }) => source === runningSource)
  const playing = useRunState((state) => state.playing)
  const event = useShownEvent()
  const error = useProgramError()
  const failure = useFailureHere()
  const fault = failure?.finding.line ?? error?.line ?? null
  useEffect(() => {
    if (view === null || !isRunning || height === 0) return
    const ran = error?.inspection?.ran ?? event?.calls.flatMap((call) => call.ran) ?? []
    view.dispatch({ effects: setLineMarks.of({ ran, fault }) })
    // Code that the user is reading or writing stays where it is.
    const isInUse = view.hasFocus || (playing && view.dom.matches(':hover'))
    const lines = event?.calls[0]?.lines
    if (fault !== null) reveal(view, fault, fault)
    else if (lines !== undefined && ran.length > 0 && !isInUse) reveal(view, lines.first, lines.last)
  }, [view, height, isRunning, playing, event, error, fault])
}

function reveal(view: EditorView, first: number, last: number): void {
  view.dispatch({ effects: revealRange(getLine(view, first).from, getLine(view, Math.max(first, last)).to) })
}
