import { type ReactNode, useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { UiCommandId } from '#services/commands/command.ts'
import { BUILT_IN_UI_COMMANDS } from '#services/commands/core-commands.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { smoothScrollIntoView } from '#ui/components/dom.ts'
import { usePageTitle } from '#ui/components/hooks/browser.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { useFocusRecovery } from '#ui/components/keyboard/focus.ts'
import { useKeyboardCommands } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { SINGLE_EVENT_BINDINGS } from '#ui/controls/playback/step-commands.ts'
import { ExitPresentationButton } from '#ui/lesson/present-mode/ExitPresentationButton.tsx'
import { usePointerTrail } from '#ui/lesson/present-mode/pointer-trail.ts'
import { type BuildRaftOptions, ProgramSession } from '../state/program-session.ts'
import { CodeEditor, type CodeEditorHandle } from './CodeEditor.tsx'
import { ProgramClusterView } from './ProgramClusterView.tsx'
import { ProgramMenu } from './ProgramMenu.tsx'
import { ProgramContext } from './program-context.ts'
import { RunBar } from './RunBar.tsx'
import { StageTask, type TaskBrief } from './StageTask.tsx'
import '#ui/workspace/workbench/workbench.css'
import './build-raft.css'
import { SavedStatus } from './SavedStatus.tsx'

interface Props {
  /** Read only once. Give the page a new `key` to open something else. */
  readonly options: BuildRaftOptions
  /** A title and a task to show in place of the stage's. */
  readonly brief?: TaskBrief | undefined
  /** A `SiteHeader`, which can use `useProgramSession`. */
  readonly header: ReactNode
}

/** Commands that need membership changes. */
const UNSUPPORTED_COMMANDS: readonly UiCommandId[] = ['tool.members', 'cluster.addLearner']

const COMMANDS: readonly UiCommandId[] = [
  ...BUILT_IN_UI_COMMANDS.map(({ id }) => id).filter((id) => !UNSUPPORTED_COMMANDS.includes(id)),
  'presentation.toggle',
  'dialog.palette',
]

/**
 * Build Raft: a task and an editor, beside a cluster that runs the code. Load this module lazily, since it includes the
 * editor.
 */
export function BuildRaftPage({ options, brief, header }: Props) {
  const [session] = useState(() => new ProgramSession(options))
  const editor = useRef<CodeEditorHandle>(null)
  const cluster = useRef<HTMLDivElement>(null)
  const presenting = useUiState(isPresenting)
  useEffect(() => session.start(), [session])
  useKeyboardCommands({ target: session.run, only: COMMANDS, bindings: SINGLE_EVENT_BINDINGS })
  useFocusRecovery()
  usePointerTrail(presenting)
  usePageTitle(t('Build Raft'))
  const goToLine = (line: number) => editor.current?.goToLine(line)
  // Scrolls to the cluster, which is below the code on a small screen.
  const showCluster = () =>
    requestAnimationFrame(() => cluster.current && smoothScrollIntoView(cluster.current, 'nearest'))
  return (
    <ProgramContext value={session}>
      <RunContext value={session.run}>
        <div className="build-raft" data-presenting={presenting}>
          {presenting ? <ToastRegion /> : header}
          <main>
            <div className="build-raft-code">
              <StageTask brief={brief} onGoToLine={goToLine} />
              <CodeEditor ref={editor} />
              {!presenting && <SavedStatus />}
              <RunBar onGoToLine={(line) => editor.current?.goToFault(line)} onShowCluster={showCluster}>
                <ProgramMenu />
                {presenting && <ExitPresentationButton />}
              </RunBar>
            </div>
            <ProgramClusterView ref={cluster} />
          </main>
        </div>
      </RunContext>
    </ProgramContext>
  )
}
