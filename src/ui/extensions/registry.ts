/**
 * How features extend the shared UI without being imported by it. Each feature describes what it adds in its
 * `feature.ts`, `app/features.ts` lists them, and the UI reads that list from here.
 */

import type { LucideIcon } from 'lucide-react'
import { type Attributes, type ComponentType, createElement, Fragment } from 'react'
import type { LogEntryRef } from '../../analysis/queries/world.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame, ServerFrame } from '../../engine/protocol/protocol.ts'
import type { UiCommand } from '../../services/commands/command.ts'
import type { ComparisonOptions, DialogId, SidePanelId } from '../../services/ui-state/ui-store.ts'

/** What one feature adds to the shared UI. */
export interface Feature {
  /** Rows for the command table. Their buttons, shortcuts and help exist only while the feature is registered. */
  readonly commands?: readonly UiCommand[]
  readonly dialogs?: { readonly [Id in NonNullable<DialogId>]?: ComponentType }
  /** Extra tabs in the side panel of a simulation. */
  readonly panels?: readonly PanelDefinition[]
  readonly slots?: { readonly [Name in keyof FeatureSlotProps]?: ComponentType<FeatureSlotProps[Name]> }
  /** Extra items for a server's menu and inspector. */
  readonly serverActions?: (run: Run, server: ServerFrame) => readonly ServerAction[]
  /** Handles a click on a log entry. Returns true to prevent the default, which seeks to where it was appended. */
  readonly onLogEntryClick?: (run: Run, entry: LogEntryRef) => boolean
  /** Reopens what was open at this URL before a reload, once its run is loaded. Returns whether there was anything. */
  readonly restoreSession?: () => boolean
}

/** The places where features can render, each with the props that it passes. `object` means no props. */
export interface FeatureSlotProps {
  /** Replaces the workspace while two runs are compared. A lesson passes `onExplore` to open a result for editing. */
  comparisonView: { whatIf: ComparisonOptions; onExplore: ((scenario: Scenario) => void) | null }
  /** Replaces the workspace in present mode. `endAction` is offered after the tour's last step. */
  presentationView: { endAction: { readonly label: string; readonly onSelect: () => void } | null }
  /** Mounted by another view in present mode so that a remote control can drive it. */
  remoteControl: object
  /** Icon buttons in the header of a lesson and the footer of present mode. */
  tourToolbar: object
  /** Buttons in the playback bar of a simulation. */
  playbackToolbar: object
  /** Directly above the timeline while `RunState.showsProbabilityCurve` is set. */
  aboveTimeline: { presenting: boolean }
  /** Buttons for a message in flight: icons on the stage (`compact`), labeled in the inspector. */
  messageActions: { message: Frame['flights'][number]['name']; compact: boolean }
  /** Buttons next to the safety properties and the rules that can break them. */
  safetyActions: object
  /** The end of the safety panel of a simulation. */
  safetyPanelFooter: object
  /** Buttons below a safety violation. `event` is the index of the event that caused it. */
  violationActions: { event: number }
}

/** A tab of the side panel. */
export interface PanelDefinition {
  readonly id: SidePanelId
  readonly label: string
  /** Replaces the label where space is tight. */
  readonly short?: string
  readonly Body: ComponentType
}

/** An operation on one server, shown on the stage and in the inspector. */
export interface ServerAction {
  /** The action's identifier, unique among a server's actions. */
  readonly kind: string
  readonly label: string
  /** The label for places that do not name the server. Defaults to `label` followed by the server's name. */
  readonly fullLabel?: string
  readonly icon: LucideIcon
  /** The key that applies the action to the selected server. */
  readonly hotkey?: string | undefined
  /** Why the action is disabled, or `null` if it is enabled. */
  readonly disabledReason: string | null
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

let features: readonly Feature[] = []

/** Replaces the list of features. Call it before the first render: components do not subscribe to it. */
export function registerFeatures(all: readonly Feature[]): void {
  features = all
}

/** Returns the features in registration order, which is also their display order. */
export const registeredFeatures = (): readonly Feature[] => features

/** Whether any feature fills a slot. Use it to hide controls that would open an empty view. */
export const isFeatureSlotFilled = (name: keyof FeatureSlotProps): boolean =>
  features.some(({ slots }) => slots?.[name] !== undefined)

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

/** Calls the features' `restoreSession` until one succeeds. Returns whether one did. */
export const restoreFeatureSession = (): boolean => features.some((feature) => feature.restoreSession?.())
