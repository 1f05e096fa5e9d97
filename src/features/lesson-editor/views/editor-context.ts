import { createContext, use } from 'react'
import { useStore } from 'zustand'
import { assert } from '#core/base/assert.ts'
import type { EditorSession, EditorState } from '../state/editor-session.ts'

/** Provides the lesson that is being edited. */
export const EditorContext = createContext<EditorSession | null>(null)

/** Returns the session from `EditorContext`. */
export function useEditor(): EditorSession {
  const session = use(EditorContext)
  assert(session !== null, 'the component is inside the editor')
  return session
}

/** Selects a value from the editor's state, and renders again when it changes. */
export const useEditorState = <T>(selector: (state: EditorState) => T): T =>
  useStore(useEditor().state, selector)
