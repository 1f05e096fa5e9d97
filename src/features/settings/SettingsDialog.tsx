import { RotateCcw, TriangleAlert } from 'lucide-react'
import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react'
import { findUnsafeSettingKeys } from '../../core/scenario/settings/unsafe-variants.ts'
import type { SettingsWarning } from '../../core/scenario/settings/warnings.ts'
import { findSettingsWarnings } from '../../core/scenario/settings/warnings.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import {
  changeRunSettings,
  DEFAULT_SCENARIO_SETTINGS,
  ENVIRONMENT_SETTING_SECTIONS,
  RAFT_RULE_SETTING_SECTIONS,
  type SettingsSection,
} from '../../services/actions/settings.ts'
import { Button } from '../../ui/components/Button.tsx'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { executeUiCommand } from '../../ui/extensions/command-table.ts'
import { FeatureSlot } from '../../ui/extensions/registry.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { SettingField, UnsafeRaftSettingFields } from './SettingField.tsx'
import './settings-dialog.css'

/** Edits the timing and fault rates of the servers, the network and the clients. */
export function SettingsDialog() {
  return (
    <SettingsSheet
      sheetId="settings"
      groups={ENVIRONMENT_SETTING_SECTIONS}
      noWarningsText="With these settings, a leader can keep its role."
    />
  )
}

/** Edits the protocol rules: extensions beyond Raft §5, and safety rules that can be broken on purpose. */
export function RaftRulesDialog() {
  return (
    <SettingsSheet
      sheetId="rules"
      groups={RAFT_RULE_SETTING_SECTIONS}
      noWarningsText="No setting here breaks Raft’s promises."
    />
  )
}

interface Props {
  readonly sheetId: Sheet
  readonly groups: readonly SettingsSection[]
  readonly noWarningsText: string
}

type Sheet = 'settings' | 'rules'

const BREAKABLE_GROUP = 'Rules you can break'
const BREAKABLE_GROUP_HELP =
  'Unsafe: each switch breaks one rule, to show why Raft needs it. “On” means broken.'

const SHEETS: readonly { readonly sheetId: Sheet; readonly title: string }[] = [
  { sheetId: 'rules', title: 'Rules' },
  { sheetId: 'settings', title: 'Network and timing' },
]

/** Side dialog that edits the settings in `groups`. A change takes effect at the current playback time. */
function SettingsSheet({ sheetId, groups, noWarningsText }: Props) {
  const { settings, draft, commit, disabled } = useDraftSettings()
  const clocks = useRunState(({ frame }) => frame?.servers.map(({ clockRate }) => clockRate).join() ?? '')
  const keys = useMemo(() => groups.flatMap(({ rows }) => rows.map(({ key }) => key)), [groups])
  const rates = useMemo(() => (clocks === '' ? [] : clocks.split(',').map(Number)), [clocks])
  const warnings = useMemo(
    () => findSettingsWarnings(settings, rates).filter((warning) => keys.includes(anchorSettingOf(warning))),
    [settings, rates, keys],
  )
  const unsafe = findUnsafeSettingKeys(settings, rates)
  const reset = () => commit(Object.fromEntries(keys.map((key) => [key, DEFAULT_SCENARIO_SETTINGS[key]])))
  const differing = keys.filter((key) => settings[key] !== DEFAULT_SCENARIO_SETTINGS[key]).length
  return (
    <DialogFrame
      title={SHEETS.find((sheet) => sheet.sheetId === sheetId)?.title ?? ''}
      description="A change takes effect at the moment on the screen, and can be undone."
      shape="side"
      footer={
        <SheetFooter
          warnings={warnings}
          noWarningsText={noWarningsText}
          canReset={!disabled && differing > 0}
          onReset={reset}
        >
          {sheetId === 'rules' && unsafe.length > 0 && <FeatureSlot name="safetyActions" />}
        </SheetFooter>
      }
    >
      <SheetTabs sheetId={sheetId} />
      {disabled && (
        <p className="settings-fixed">The run has ended. Go back to an earlier moment to change settings.</p>
      )}
      <ScrollToFirstUnsafe />
      {groups.map(({ name, rows }) => (
        <section key={name} className={classOf(name)} aria-label={name}>
          <h3>{name}</h3>
          {name === BREAKABLE_GROUP && <p className="settings-unsafe">{BREAKABLE_GROUP_HELP}</p>}
          {name === BREAKABLE_GROUP && unsafe.length === 0 && <FeatureSlot name="safetyActions" />}
          {rows.map((definition) => (
            <SettingField
              key={definition.key}
              definition={definition}
              value={settings[definition.key]}
              defaultValue={DEFAULT_SCENARIO_SETTINGS[definition.key]}
              disabled={disabled}
              unsafe={unsafe.includes(definition.key)}
              warned={warnings.some((warning) => warning.keys.includes(definition.key))}
              warning={warningTextFor(definition.key, warnings)}
              onDraft={draft}
              onCommit={commit}
            />
          ))}
          {name === BREAKABLE_GROUP && (
            <UnsafeRaftSettingFields
              settings={settings}
              clocks={rates}
              unsafe={unsafe}
              disabled={disabled}
              onCommit={commit}
            />
          )}
        </section>
      ))}
    </DialogFrame>
  )
}

const classOf = (name: string) => (name === BREAKABLE_GROUP ? 'settings-group breakable' : 'settings-group')

/** Renders nothing. On mount, scrolls the dialog to the first setting that breaks a Raft safety rule. */
function ScrollToFirstUnsafe() {
  useEffect(() => {
    const frameId = requestAnimationFrame(() =>
      document.querySelector('.breakable .setting.unsafe')?.scrollIntoView({ block: 'center' }),
    )
    return () => cancelAnimationFrame(frameId)
  }, [])
  return null
}

/** Switches between the rules dialog and the settings dialog. */
function SheetTabs({ sheetId }: { sheetId: Sheet }) {
  const run = useRun()
  return (
    <nav className="segments settings-tabs" aria-label="Settings">
      {SHEETS.map(({ sheetId: each, title }) => (
        <button
          key={each}
          type="button"
          aria-current={each === sheetId ? 'page' : undefined}
          onClick={() => executeUiCommand(run, `dialog.${each}`)}
        >
          {title}
        </button>
      ))}
    </nav>
  )
}

/**
 * Returns the current settings, including values still being edited.
 * `draft` previews a change in the form, and `commit` applies it to the simulation.
 */
function useDraftSettings() {
  const run = useRun()
  const text = useRunState(({ frame, scenario }) => JSON.stringify(frame?.settings ?? scenario.settings))
  const disabled = useRunState(({ frame }) => frame !== null && frame.end !== null)
  const [drafted, setDrafted] = useState<Partial<Settings>>({})
  const [seen, setSeen] = useState(text)
  if (seen !== text) {
    // Either the change was applied or the playhead moved, so the draft is obsolete.
    setSeen(text)
    setDrafted({})
  }
  const settings = useMemo(() => ({ ...(JSON.parse(text) as Settings), ...drafted }), [text, drafted])
  const draft = useCallback(
    (changes: Partial<Settings>) => setDrafted((before) => ({ ...before, ...changes })),
    [],
  )
  const commit = useCallback(
    (changes: Partial<Settings>) => {
      draft(changes)
      changeRunSettings(run, changes)
    },
    [draft, run],
  )
  return { settings, draft, commit, disabled }
}

const SETTING_ORDER = [...ENVIRONMENT_SETTING_SECTIONS, ...RAFT_RULE_SETTING_SECTIONS].flatMap(({ rows }) =>
  rows.map(({ key }) => key),
)

/**
 * Returns the setting below which a warning is shown: the last one involved, so that the warning cannot move
 * a slider while the user drags it.
 */
const anchorSettingOf = ({ keys }: SettingsWarning): keyof Settings =>
  SETTING_ORDER.findLast((key) => keys.includes(key)) ?? 'electionTimeoutMin'

function warningTextFor(key: keyof Settings, warnings: readonly SettingsWarning[]): string {
  return warnings
    .filter((warning) => anchorSettingOf(warning) === key)
    .map(({ sentence }) => sentence)
    .join('\n')
}

interface SheetFooterProps {
  readonly warnings: readonly SettingsWarning[]
  readonly noWarningsText: string
  readonly canReset: boolean
  readonly onReset: () => void
  readonly children: ReactNode
}

function SheetFooter({ warnings, noWarningsText, canReset, onReset, children }: SheetFooterProps) {
  const scrollToFirstWarning = () =>
    document.querySelector('.setting-warning')?.scrollIntoView({ block: 'center' })
  return (
    <div className="settings-footer">
      <div aria-live="polite">
        {warnings.length === 0 ? (
          <span className="settings-no-warnings">{noWarningsText}</span>
        ) : (
          <Button small variant="quiet" className="settings-warnings" onClick={scrollToFirstWarning}>
            <TriangleAlert aria-hidden="true" />
            {warnings.length === 1 ? 'One warning' : `${warnings.length} warnings`}
          </Button>
        )}
      </div>
      {children}
      <Button small disabled={!canReset} onClick={onReset}>
        <RotateCcw aria-hidden="true" /> Reset all
      </Button>
    </div>
  )
}
