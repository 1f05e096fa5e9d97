// CodeMirror extensions that mark up a learner's program: the lines that the displayed event ran, the line at fault for
// a failure, and breakpoints. An offset counts characters from the start of the text.

import {
  ChangeSet,
  EditorSelection,
  type EditorState,
  RangeSet,
  StateEffect,
  StateField,
  type Text,
} from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  keymap,
  lineNumberMarkers,
  lineNumbers,
} from '@codemirror/view'

/** Lines count from 1, and ranges are inclusive. Lines that do not exist are ignored. */
export interface LineMarks {
  readonly ran: readonly { readonly first: number; readonly last: number }[]
  readonly fault: number | null
}

/** Replaces the marks. They then move with the text. */
export const setLineMarks = StateEffect.define<LineMarks>()

/** For `mapPos`: if text is inserted exactly at an offset, the offset moves to after that text. */
const AFTER_INSERTION = 1

const RAN = Decoration.line({ class: 'line-ran' })
const FAULT = Decoration.line({ class: 'line-fault' })

function decorate(doc: Text, { ran, fault }: LineMarks): DecorationSet {
  const ranges = []
  for (let line = 1; line <= doc.lines; line++) {
    if (line === fault) ranges.push(FAULT.range(doc.line(line).from))
    else if (ran.some(({ first, last }) => first <= line && line <= last))
      ranges.push(RAN.range(doc.line(line).from))
  }
  return Decoration.set(ranges)
}

const markDecorations = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(value, { effects, changes, newDoc, docChanged }) {
    const effect = effects.find((each) => each.is(setLineMarks))
    if (effect !== undefined) return decorate(newDoc, effect.value)
    // After an edit, keep only the mark on the line at fault, since the edited code has not run.
    return docChanged ? value.map(changes).update({ filter: (_from, _to, mark) => mark === FAULT }) : value
  },
  provide: (field) => EditorView.decorations.from(field),
})

/** The text at the last `setLineMarks`, which is the code that is running, and the edits that were made since. */
const runningCode = StateField.define<{ readonly doc: Text; readonly edits: ChangeSet }>({
  create: ({ doc }) => ({ doc, edits: ChangeSet.empty(doc.length) }),
  update: ({ doc, edits }, { effects, changes, newDoc }) =>
    effects.some((each) => each.is(setLineMarks))
      ? { doc: newDoc, edits: ChangeSet.empty(newDoc.length) }
      : { doc, edits: edits.compose(changes) },
})

/** Returns the number that a line of the running code has after the edits since. */
export function findMovedLine(state: EditorState, line: number): number {
  const { doc, edits } = state.field(runningCode)
  const { from } = doc.line(Math.max(1, Math.min(line, doc.lines)))
  return state.doc.lineAt(edits.mapPos(from, AFTER_INSERTION)).number
}

const BREAKPOINT = new (class extends GutterMarker {
  override elementClass = 'line-breakpoint'
})()

/** Toggles the breakpoint of the line that starts at the given offset. */
const toggleBreakpoint = StateEffect.define<number>()

/** The offsets at which the lines with a breakpoint start. */
const breakpoints = StateField.define<readonly number[]>({
  create: () => [],
  update(offsets, { effects, changes, newDoc, docChanged, startState }) {
    const toggled = effects.find((each) => each.is(toggleBreakpoint))?.value
    if (toggled !== undefined)
      return offsets.includes(toggled) ? offsets.filter((at) => at !== toggled) : [...offsets, toggled]
    if (!docChanged) return offsets
    // Drop a breakpoint if a change spans the end of its line. The others move with their lines, which can merge.
    const kept = offsets.filter((at) => changes.touchesRange(startState.doc.lineAt(at).to) !== 'cover')
    return [...new Set(kept.map((at) => newDoc.lineAt(changes.mapPos(at, AFTER_INSERTION)).from))]
  },
  provide: (field) =>
    lineNumberMarkers.from(field, (offsets) =>
      RangeSet.of(
        offsets.map((at) => BREAKPOINT.range(at)),
        true,
      ),
    ),
})

/** Returns the numbers of the lines that have a breakpoint. */
export const listBreakpoints = (state: EditorState): number[] =>
  state.field(breakpoints).map((at) => state.doc.lineAt(at).number)

function toggleAt(view: EditorView, offset: number): true {
  view.dispatch({ effects: toggleBreakpoint.of(view.state.doc.lineAt(offset).from) })
  return true
}

/** Scrolls the editor, but never the page, to show a range of offsets. If it does not fit, its end is shown. */
export const revealRange = (from: number, to: number) =>
  EditorView.scrollIntoView(EditorSelection.range(from, to), { y: 'end' })

/**
 * Performs the scrolling for `revealRange`, which it recognizes by `y: 'end'`. Other requests are left to CodeMirror.
 * A range that is not fully visible is centered, or aligned at its end if it is taller than the editor.
 */
const scrollWithinEditor = EditorView.scrollHandler.of((view, { from, to }, { y }) => {
  if (y !== 'end') return false
  const { scrollTop, clientHeight } = view.scrollDOM
  const top = view.lineBlockAt(from).top
  const bottom = view.lineBlockAt(to).bottom + view.defaultLineHeight
  if (top < scrollTop || bottom > scrollTop + clientHeight) {
    const centered = (top + bottom - clientHeight) / 2
    const alignedAtEnd = bottom - clientHeight
    view.scrollDOM.scrollTop = Math.max(centered, alignedAtEnd)
  }
  return true
})

/** Adds line numbers and marks. A click on a number, or F9, toggles a breakpoint. */
export const LINE_MARKS = [
  markDecorations,
  runningCode,
  scrollWithinEditor,
  breakpoints,
  lineNumbers({ domEventHandlers: { click: (view, { from }) => toggleAt(view, from) } }),
  keymap.of([{ key: 'F9', run: (view) => toggleAt(view, view.state.selection.main.head) }]),
]
