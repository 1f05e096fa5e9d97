// The UI state that belongs to the whole page and not to one simulation run: presentation mode, the
// side-by-side comparison of two runs, the selected tabs, the open dialog and the toast. Components read it
// with `useUiState`, and change it through the functions here.

import { useStore } from 'zustand'
import type { Micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario, ScenarioViewState } from '#core/scenario/scenario.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { EditHistory } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { explainLoadFailure } from './load-failure.ts'
import { reloadPage } from './reload.ts'

/** A temporary notification with an optional action button. */
export interface ToastMessage {
  readonly text: string
  readonly tone: 'plain' | 'bad'
  readonly action: { readonly label: string; readonly run: () => void } | null
}

/**
 * Identifies a tab of the side panel, or a section of one. `details` is the tab labeled Inspect, and
 * `messages`, `ask` and `safety` are its sections.
 */
export type SidePanelId = 'algorithm' | 'trace' | 'events' | 'details' | 'messages' | 'ask' | 'safety'
/** Identifies a tab below the servers' logs. */
export type StateTabId = 'variables' | 'roles' | 'clients'
/** Identifies a dialog; `null` means that none is open. */
export type DialogId =
  /** Questions about the current state, such as who can win an election. */
  | 'ask'
  /** The command palette. */
  | 'palette'
  | 'scenarios'
  | 'settings'
  /** The settings for the locations of servers and clients. */
  | 'sites'
  /** The settings for the latencies of network links. */
  | 'links'
  /** The selected server or message, where there is no side panel to show it. */
  | 'inspect'
  /** Breaking a rule of Raft on purpose. */
  | 'rules'
  /** The run on one page. */
  | 'summary'
  | 'share'
  | 'export'
  | 'qrCode'
  | 'copiedLink'
  /** The list of a presentation's slides. */
  | 'outline'
  /** Adding steps from the course to the user's own lesson. */
  | 'includeSteps'
  /** Making slides from the current run, for a new lesson or an existing one. */
  | 'lessonFromRun'
  | 'shareLesson'
  | 'shareAssignment'
  | 'help'
  | 'shortcuts'
  | 'findViolation'
  | 'forceConfiguration'
  /** Saving the log board as an image. */
  | 'exportLogs'
  | null

/** The options for a comparison, in which a second simulation plays in sync beside the main one. */
export interface ComparisonOptions {
  /** An intervention to apply only to the second run, at the current playback time. */
  readonly intervention?: Intervention
  /** The scenario of the comparison's second run. Defaults to the main run's scenario. */
  readonly scenario?: Scenario
  /** Whether it comes from a link, whose answers to "Why?" it then shows. */
  readonly isShared?: boolean
  /** The comparison's title. Defaults to a description of how the two runs differ. */
  readonly title?: string
  /** Whether playback starts as soon as the comparison opens. */
  readonly autoplay?: boolean
  /** The simulated time to which the comparison plays before pausing. */
  readonly until?: Micros
  /** The saved state of the comparison's second run, to restore after a page reload. */
  readonly savedState?: {
    /** The second run's initial scenario, serialized as one line of JSON. */
    readonly serializedInitialScenario: string
    readonly edits: EditHistory
    /** The playback position and view at which the comparison started. */
    readonly initialView: ScenarioViewState
  }
}

/** The page's display mode: whether it is presenting and, independently, whether it compares two runs. */
interface UiMode {
  /** Whether presentation mode is off (`normal`), on, or on with the screen blacked out (`blank`). */
  readonly display: 'normal' | 'presenting' | 'blank'
  readonly comparison: ComparisonOptions | null
}

/** The UI state shared by all runs: display mode, side panel tab, open dialog and toast. */
export interface UiState {
  readonly mode: UiMode
  /** During a detour that has a run of its own, that run and the one whose place it takes. */
  readonly detour: { readonly run: Run; readonly interrupted: Run } | null
  readonly panel: SidePanelId
  /** The tab that was open before `details`, which returns when the selection is cleared. */
  readonly panelBeforeDetails: SidePanelId
  readonly stateTab: StateTabId
  readonly dialog: DialogId
  /** The dialog that returns when the open one is closed. Only the summary does, after its QR code. */
  readonly dialogBelow: DialogId
  /** The setting that the open settings dialog should scroll to and focus. */
  readonly focusedSetting: SettingKey | null
  readonly toast: ToastMessage | null
}

const store = createErrorIsolatingStore<UiState>({
  mode: { display: 'normal', comparison: null },
  detour: null,
  panel: 'algorithm',
  panelBeforeDetails: 'algorithm',
  stateTab: 'variables',
  dialog: null,
  dialogBelow: null,
  focusedSetting: null,
  toast: null,
})

/** The global UI state, read-only. Only the functions in this module can change it. */
export const uiStore: Omit<typeof store, 'setState'> = store

/** Whether a presentation is in progress. Also works as a selector for `useUiState`. */
export const isPresenting = ({ mode } = uiStore.getState()): boolean => mode.display !== 'normal'

/** Whether the presenter has turned the screen black. Call it directly, or pass it to `useUiState`. */
export const isScreenBlank = ({ mode } = uiStore.getState()): boolean => mode.display === 'blank'

/**
 * Returns the options of the side-by-side comparison, or `null` if a single run is shown. Call it directly,
 * or pass it to `useUiState`.
 */
export const activeComparison = ({ mode } = uiStore.getState()): ComparisonOptions | null => mode.comparison

/** The dialogs allowed while two runs are compared. The others would change or share the main scenario. */
const COMPARISON_DIALOGS: readonly DialogId[] = [
  null,
  'palette',
  'settings',
  'sites',
  'links',
  'inspect',
  'rules',
  'export',
  'copiedLink',
  'help',
  'shortcuts',
]

const allowsDialog = ({ comparison }: UiMode, dialog: DialogId): boolean =>
  comparison === null || COMPARISON_DIALOGS.includes(dialog)

/** Changes the mode, and closes the open dialog if the new mode does not allow it. */
function changeMode(change: Partial<UiMode>): void {
  const { mode: previous, dialog } = store.getState()
  const mode = { ...previous, ...change }
  store.setState({ mode, ...(!allowsDialog(mode, dialog) && { dialog: null, dialogBelow: null }) })
}

/** Enters presentation mode. An active comparison continues. */
export const startPresenting = (): void => changeMode({ display: 'presenting' })

/** Leaves presentation mode, including its blank screen. */
export const stopPresenting = (): void => changeMode({ display: 'normal' })

/** Enters or leaves presentation mode. */
export const togglePresenting = (): void => (isPresenting() ? stopPresenting() : startPresenting())

/** Turns the screen black, or restores it. Does nothing outside presentation mode. */
export function toggleBlankScreen(): void {
  if (isPresenting()) changeMode({ display: isScreenBlank() ? 'presenting' : 'blank' })
}

/** Shows a detour's run in place of the page's own, or with `null`, that one again. */
export const setDetour = (detour: UiState['detour']): void => store.setState({ detour })

/** Opens a side-by-side comparison of two runs, and closes any dialog that is unavailable during it. */
export const startComparison = (comparison: ComparisonOptions): void => changeMode({ comparison })

/** Closes the side-by-side comparison and returns to a single run. */
export const endComparison = (): void => changeMode({ comparison: null })

/** Opens a dialog in place of the current one. Shows a toast instead if an active comparison forbids it. */
export function openDialog(dialog: DialogId, focusedSetting: SettingKey | null = null): void {
  const { dialog: current, dialogBelow } = store.getState()
  const coversSummary = dialog === 'qrCode' && (dialogBelow ?? current) === 'summary'
  if (canOpenDialog(dialog))
    store.setState({ dialog, dialogBelow: coversSummary ? 'summary' : null, focusedSetting })
  else notifyComparisonOpen()
}

/** Explains that an action is unavailable during a comparison. */
export const notifyComparisonOpen = (): void =>
  showToast(t(/* id: comparisonStillOpen */ 'First choose which run to keep, or close the comparison.'))

/** Whether a dialog is allowed in the current mode. */
const canOpenDialog = (dialog: DialogId): boolean => allowsDialog(store.getState().mode, dialog)

const SIDE_DIALOGS: readonly DialogId[] = ['settings', 'sites', 'links', 'inspect', 'rules', 'findViolation']

/** Whether a dialog is a drawer at the side, which leaves the rest of the page usable. */
export const isSideDialog = (dialog: DialogId): boolean =>
  SIDE_DIALOGS.includes(dialog) || (dialog === 'ask' && isPresenting())

/** Closes the open dialog, if any. */
export const closeDialog = (): void =>
  store.setState({ dialog: store.getState().dialogBelow, dialogBelow: null })

/** Closes the open dialog, and any that would return. */
export const closeAllDialogs = (): void => openDialog(null)

/** Selects a tab of the side panel. */
export function selectSidePanelTab(panel: SidePanelId): void {
  store.setState(panel === 'details' ? { panel } : { panel, panelBeforeDetails: panel })
}

/** If the `details` tab is open, returns to the tab that it replaced. */
export const leaveDetailsTab = (): void => selectSidePanelTab(store.getState().panelBeforeDetails)

/** Selects one of the tabs below the logs. */
export const selectStateTab = (stateTab: StateTabId): void => store.setState({ stateTab })

/** Replaces the toast; null dismisses it. */
export const setToast = (toast: ToastMessage | null): void => store.setState({ toast })

/** Subscribes a component to a slice of the global UI state. */
export function useUiState<T>(selector: (state: UiState) => T): T {
  return useStore(uiStore, selector)
}

/** Shows a toast, replacing the current one. Use the tone `bad` for errors; `action` adds a button. */
export function showToast(
  text: string,
  tone: ToastMessage['tone'] = 'plain',
  action: ToastMessage['action'] = null,
): void {
  setToast({ text, tone, action })
}

/** Adds a sentence to the current toast, so that two results of one click are both read. A second button replaces it. */
export function addToToast(text: string, action: ToastMessage['action'] = null): void {
  const { toast } = store.getState()
  if (toast === null || (toast.action && action)) showToast(text, 'plain', action)
  else showToast(joinSentences(toast.text, text), toast.tone, action ?? toast.action)
}

/** The error message for lazily loaded code (a chunk) that failed to download. */
export const CHUNK_LOAD_ERROR_MESSAGE = explainLoadFailure(
  t(
    /* id: partNotLoaded */ 'Part of this page could not be loaded. Check your connection, then reload the page.',
  ),
)

/**
 * Shows a toast with a Reload button after lazily loaded code failed to download, as when offline or after a
 * new deployment.
 */
export function notifyChunkLoadError(): void {
  showToast(CHUNK_LOAD_ERROR_MESSAGE, 'bad', {
    label: t('Reload'),
    run: reloadPage,
  })
}
