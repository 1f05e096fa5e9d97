/**
 * How features extend the shared UI without being imported by it. Each feature describes what it adds in its
 * `feature.ts`, `app/features.ts` lists them, and the UI reads that list from here.
 */

import { type Attributes, type ComponentType, createElement, Fragment } from 'react'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { UiCommand } from '#services/commands/command.ts'
import type { ComparisonOptions, DialogId } from '#services/ui-state/ui-store.ts'

/** The commands, dialogs, slots and hooks that one feature module plugs into the shared UI. */
export interface FeatureModule {
  /** The UI commands that the feature adds, with their labels and keyboard shortcuts. */
  readonly commands?: readonly UiCommand[]
  readonly dialogs?: { readonly [Id in NonNullable<DialogId>]?: ComponentType }
  readonly slots?: { readonly [Name in keyof FeatureSlotProps]?: ComponentType<FeatureSlotProps[Name]> }
  /** Extra items for a server's More menu. */
  readonly serverActions?: (run: Run, server: ServerViewModel) => readonly ServerAction[]
  /** Extra actions for a message's toolbar and context menu. */
  readonly messageActions?: (run: Run, message: InFlightMessage) => readonly FeatureMessageAction[]
  /** Restores the feature's view after a page reload. Resolves to whether there was anything to restore. */
  readonly restoreSession?: () => Promise<boolean>
}

/** Maps each slot (a place in the UI where features can render) to its props. `object` means no props. */
export interface FeatureSlotProps {
  /** Slot for the full-page "What if" view, which compares a run with a variant of it. */
  comparisonView: {
    whatIf: ComparisonOptions
    /** Opens a scenario in the main simulator. With `null`, the view offers to keep either run instead. */
    onExplore: ((scenario: Scenario) => void) | null
    /** In homework, the comparison cannot be presented, shared, exported or opened in the simulator. */
    isHomework?: boolean
  }
  /** Slot for the full-page presentation view. `endAction` is the button shown after the last step. */
  presentationView: { endAction: { readonly label: string; readonly onSelect: () => void } | null }
  /** Slot for an experiment in a lesson. `source` is its ID or encoding, and `onWatch` gets a run to replay. */
  experimentView: { source: string; onWatch: (scenario: Scenario) => void }
  /** Slot for a still image of an experiment's results. */
  experimentFigure: { source: string }
  /** Slot for the component that keeps experiments ready to run offline. It draws nothing. */
  experimentPreloader: object
  /** Slot for the component that lets a presenter control the current view remotely. */
  remoteControl: object
  /** Slot for the tab of the Share dialog that exports an image or a video. */
  imageExport: object
  /** Slot for the buttons that export slides. */
  slideExport: {
    /** Returns the URL fragment of the lesson or scenario to export. */
    getSource: () => string
    /** Whether the user has chosen to include the speaker notes. */
    includesNotes: boolean
    /** Whether the lesson is published as a web page, which the slides can link to even if this app runs locally. */
    hasHostedPage?: boolean
  }
  /** Slot for overlays that work on every page. */
  pageOverlay: object
  /** Slot for Help, which works on every page and in an embedded comparison. */
  help: object
  /** Slot for buttons beside the lists of safety properties and of unsafe Raft settings. */
  safetyActions: object
  /** Slot for buttons beside a statement that the cluster has lost its quorum. */
  quorumLossActions: object
  /** Slot for the deliberate bugs that break one of Raft's rules, under that rule's row in the Algorithm panel. */
  ruleBugs: { rule: RuleId }
  /** Slot for the questions about the whole cluster in the Inspect tab. */
  clusterQuestions: object
  /** Slot for buttons below a safety violation. `event` is the index of the event that caused it. */
  violationActions: { event: number }
}

/** An operation on one server, offered while that server is selected in the ring. */
export interface ServerAction {
  /** The action's identifier, unique among a server's actions. */
  readonly kind: string
  readonly label: string
  /** A self-contained label, such as "Send a command to S1". Defaults to `label`. */
  readonly fullLabel?: string
  /** The key that applies the action to the selected server. */
  readonly hotkey?: string | undefined
  /** Why the action is disabled, or `null` if it is enabled. */
  readonly disabledReason: string | null
  /** The fault that this action has put in effect and can undo, such as "disk stalled". */
  readonly activeFault?: string
  /** The handler, or the items of a submenu. */
  readonly onSelect: (() => void) | readonly ServerActionChoice[]
}

/** An item in the submenu of a server action. */
export interface ServerActionChoice {
  readonly label: string
  /** Whether the item is checked, or `null` if it has no checked state. */
  readonly checked: boolean | null
  readonly onSelect: () => void
}

/** An operation that a feature offers on a message in flight. */
export interface FeatureMessageAction {
  readonly label: string
  /**
   * An action with an icon appears in the panel with the message's details or, in a view without that panel, as an icon
   * button in the toolbar. An action without an icon is always in the toolbar, as text.
   */
  readonly Icon?: ComponentType
  readonly onSelect: () => void
}

let features: readonly FeatureModule[] = []

/** Replaces the list of features. Call it before the first render: components do not subscribe to it. */
export function registerFeatureModules(all: readonly FeatureModule[]): void {
  features = all
}

/** Returns the features in registration order, which is also their display order. */
export const listFeatureModules = (): readonly FeatureModule[] => features

/** Renders every component registered for the slot `name` with the given props, without a wrapper element. */
export function FeatureSlot<Name extends keyof FeatureSlotProps>(
  props: { name: Name } & Attributes & FeatureSlotProps[Name],
) {
  const children = features.map(({ slots }) => {
    const component: ComponentType<FeatureSlotProps[Name]> | undefined = slots?.[props.name]
    return component && createElement<FeatureSlotProps[Name]>(component, props)
  })
  return createElement(Fragment, null, ...children)
}

/** Reopens the view that a feature was showing in the current history entry. Resolves to false if there was none. */
export async function restoreFeatureView(): Promise<boolean> {
  for (const feature of features) if (await feature.restoreSession?.()) return true
  return false
}
