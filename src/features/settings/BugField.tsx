import { Play } from 'lucide-react'
import { useId } from 'react'
import { getDemonstrationId } from '#content/lessons/lesson.ts'
import type { BugHarm } from '#core/bugs/bugs.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { isBugActive } from '#core/scenario/bugs/catalog.ts'
import { findSettingsWarnings } from '#core/scenario/settings/warnings.ts'
import { isEmbedded } from '#services/routing/navigation.ts'
import { activeComparison, useUiState } from '#services/ui-state/ui-store.ts'
import { visitLesson } from '#ui/caption/why/visit-lesson.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { OnOffSwitch } from '#ui/components/OnOffSwitch.tsx'
import { SettingDescription } from './SettingField.tsx'
import type { DraftSettings } from './use-draft-settings.ts'
import './settings-dialog.css'
import './bugs.css'

const HARM_LABELS: Readonly<Record<BugHarm, string>> = {
  safety: t('Needed for safety'),
  invariant: t('Needed for an invariant'),
  progress: t('Needed for progress'),
  none: t('Harmless if broken'),
}

interface BugFieldProps {
  readonly bug: Bug
  readonly editor: DraftSettings
  /** Whether a cluster is in view, whose rule the switch could break. */
  readonly hasCluster?: boolean
}

/**
 * The controls for one bug: a switch that enforces or breaks the rule, the harm that breaking it does, and a button
 * that plays a demonstration.
 */
export function BugField({ bug, editor, hasCluster = true }: BugFieldProps) {
  const run = useRun()
  const id = useId()
  // In a comparison, these are the settings of its second run.
  const canPlay = useUiState(activeComparison) === null && !isEmbedded()
  const { settings, clockRates, commit, disabled } = editor
  const { key, about, harm, section, safeSettings, unsafeSettings, needsClockDrift } = bug
  const isActive = hasCluster && isBugActive(bug, settings, clockRates)
  // Client sessions are optional in the paper, so turning them off does not count as breaking a rule.
  const isOptional = key === 'sessions'
  const isBroken = isActive && !isOptional
  const harmsSafety = harm === 'safety'
  // Some bugs also need clocks that drift apart. A switch can turn such a bug off, but cannot turn it on.
  const hasSwitch = hasCluster && (needsClockDrift === undefined || isActive)
  // Several warnings may involve this setting. Show the first whose severity matches the bug's harm.
  const warning = isBroken
    ? findSettingsWarnings(settings, clockRates).find(
        ({ unsafe = false, keys }) => unsafe === harmsSafety && keys.includes(key),
      )
    : undefined
  return (
    <div
      className={isBroken && harmsSafety ? 'setting bug unsafe' : 'setting bug'}
      data-setting={key}
      data-broken={isBroken || undefined}
    >
      <div className="setting-name">
        <span id={id}>{bug.requirement}</span>
        {hasSwitch && (
          <OnOffSwitch
            labelId={id}
            labels={{ on: t('Enforced'), off: isOptional ? t('Off') : t('Broken') }}
            value={!isActive}
            disabled={disabled}
            onCommit={(isEnforced) => commit(isEnforced ? safeSettings : unsafeSettings)}
          />
        )}
      </div>
      <SettingDescription about={joinSentences(t('If broken:'), about)} rule={section} />
      {isOptional && (
        <p className="setting-description">
          {t('Sessions are optional in the paper, so a run without them is not marked as unsafe.')}
        </p>
      )}
      <p className="bug-harm">
        <span data-harm={harm}>{HARM_LABELS[harm]}</span>
        {canPlay && (
          <button
            type="button"
            className="text-button"
            aria-describedby={id}
            onClick={() => visitLesson(run, getDemonstrationId(bug.name))}
          >
            <Play aria-hidden="true" />{' '}
            {harm === 'none' || harm === 'invariant' ? t('Show a run') : t('See it fail')}
          </button>
        )}
      </p>
      {warning && <p className="notice setting-warning">{warning.sentence}</p>}
    </div>
  )
}
