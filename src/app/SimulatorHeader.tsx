import { Keyboard, LibraryBig, Moon, Presentation, Scale, Sun, TriangleAlert } from 'lucide-react'
import type { Run } from '../engine/client/run/run.ts'
import { countUnsafeSettings, describeActiveUnsafeVariants } from '../services/actions/settings.ts'
import { formatScenarioTitle } from '../services/persistence/names.ts'
import { navigate } from '../services/routing/navigation.ts'
import { COURSE_URL_FRAGMENT } from '../services/routing/routes.ts'
import { Button } from '../ui/components/Button.tsx'
import { CommandButton } from '../ui/components/CommandButton.tsx'
import { ToastRegion } from '../ui/components/ToastRegion.tsx'
import { executeUiCommand } from '../ui/extensions/command-table.ts'
import { useRun, useRunState } from '../ui/hooks/run-context.ts'
import '../ui/workspace/header.css'

/** The simulator's title bar: logo, scenario name, toasts and main navigation. */
export function SimulatorHeader() {
  const run = useRun()
  const name = useRunState(({ scenario }) => scenario.name)
  const edited = useRunState((state) => state.edited)
  const isUnsafe = useRunState((state) => countUnsafeSettings(state) > 0)
  return (
    <header className="header">
      <h1 className="header-logo">
        <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
          <path d="M2 17c2.5 0 2.5-1.7 5-1.7S9.5 17 12 17s2.5-1.7 5-1.7 2.5 1.7 5 1.7" />
          <path d="M5 11.5h14M7 7h10" />
        </svg>
        Whitewater
      </h1>
      <button
        type="button"
        className="header-name"
        onClick={() => executeUiCommand(run, 'dialog.scenarios')}
        title="Rename, or open another scenario"
      >
        {formatScenarioTitle(name)}
        {edited && <span className="header-edited"> · edited</span>}
      </button>
      {isUnsafe && <BrokenRulesBadge />}
      <ToastRegion />
      <nav className="header-nav" aria-label="Page">
        <Button variant="quiet" onClick={() => navigate(COURSE_URL_FRAGMENT)}>
          Learn
        </Button>
        <CommandButton command="dialog.scenarios" variant="quiet" aria-label="Scenarios">
          <LibraryBig className="header-narrow" aria-hidden="true" />
          <span className="header-wide">Scenarios</span>
        </CommandButton>
        <CommandButton
          command="dialog.rules"
          hideShortcut
          variant="quiet"
          className="header-optional"
          aria-label="Rules"
        >
          <Scale className="header-narrow" aria-hidden="true" />
          <span className="header-wide">Rules</span>
        </CommandButton>
        <CommandButton command="dialog.settings" variant="quiet" className="header-wide">
          Settings
        </CommandButton>
        <CommandButton command="page.theme" variant="quiet" className="header-optional" iconOnly>
          <Sun className="header-sun" aria-hidden="true" />
          <Moon className="header-moon" aria-hidden="true" />
        </CommandButton>
        <CommandButton command="dialog.shortcuts" variant="quiet" className="header-wide" label="Keys">
          <Keyboard aria-hidden="true" />
        </CommandButton>
        <CommandButton command="presentation.toggle" className="header-present" aria-label="Present">
          <Presentation className="header-narrow" aria-hidden="true" />
          <span className="header-wide">Present</span>
        </CommandButton>
        <CommandButton command="dialog.share" variant="primary">
          <span>
            Share<span className="header-wide"> link</span>
          </span>
        </CommandButton>
      </nav>
    </header>
  )
}

/** Opens the Rules dialog, scrolled to the first Raft rule that the user has deliberately broken. */
function showBrokenRules(run: Run): void {
  executeUiCommand(run, 'dialog.rules')
  document.querySelector('.breakable .setting.unsafe')?.scrollIntoView({ block: 'center' })
}

/** A header button that lists the Raft rules broken by the current settings, and opens the Rules dialog. */
function BrokenRulesBadge() {
  const run = useRun()
  const names = useRunState(describeActiveUnsafeVariants).split('\n')
  const count = names.length === 1 ? '1 rule broken' : `${names.length} rules broken`
  const nameList = names.join(', ')
  return (
    <button
      type="button"
      className="header-unsafe"
      aria-label={`Unsafe, ${count}: ${nameList}`}
      title={['Raft’s promises may not hold:', ...names].join('\n')}
      onClick={() => showBrokenRules(run)}
    >
      <TriangleAlert aria-hidden="true" />
      <span className="header-unsafe-wide">
        {count}: {nameList}
      </span>
      <span className="header-unsafe-narrow">{names.length}</span>
    </button>
  )
}
