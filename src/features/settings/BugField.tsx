import { Play } from 'lucide-react'
import { useId } from 'react'
import type { BugHarm } from '#core/bugs/bugs.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { isBugActive } from '#core/scenario/bugs/catalog.ts'
import { findSettingsWarnings } from '#core/scenario/settings/warnings.ts'
import { OnOffSwitch } from '#ui/components/OnOffSwitch.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { playDemonstration, useCanPlayDemonstration } from './play-demonstration.ts'
import { SettingDescription } from './SettingField.tsx'
import type { useDraftSettings } from './use-draft-settings.ts'
import './settings-dialog.css'
import './bugs.css'

const HARM_LABELS: Readonly<Record<BugHarm, string>> = {
  safety: t('Needed for safety'),
  progress: t('Needed for progress'),
  none: t('Harmless if broken'),
}

interface BugFieldProps {
  readonly bug: Bug
  readonly editor: ReturnType<typeof useDraftSettings>
}

/** One way to break a rule: a switch, the harm that it does, and a button that demonstrates it. */
export function BugField({ bug, editor }: BugFieldProps) {
  const run = useRun()
  const id = useId()
  const canPlay = useCanPlayDemonstration()
  const { settings, clockRates, commit, disabled } = editor
  const { key, about, harm, section, safeSettings, unsafeSettings, needsClockDrift } = bug
  const isOn = isBugActive(bug, settings, clockRates)
  const isBroken = isOn && key !== 'sessions'
  const warning =
    isBroken &&
    findSettingsWarnings(settings, clockRates).find(
      ({ unsafe = false, keys }) => unsafe === (harm === 'safety') && keys.includes(key),
    )
  return (
    <div
      className={isBroken && harm === 'safety' ? 'setting bug unsafe' : 'setting bug'}
      data-setting={key}
      data-broken={isBroken || undefined}
    >
      <div className="setting-name">
        <span id={id}>{bug.requirement}</span>
        {/* A switch can restore this rule, but breaking it also takes a change to a server's clock. */}
        {(needsClockDrift === undefined || isOn) && (
          <OnOffSwitch
            labelId={id}
            labels={{ on: t('Enforced'), off: key === 'sessions' ? t('Off') : t('Broken') }}
            value={!isOn}
            disabled={disabled}
            onCommit={(isEnforced) => commit(isEnforced ? safeSettings : unsafeSettings)}
          />
        )}
      </div>
      <SettingDescription about={joinSentences(t('If broken:'), about)} rule={section} />
      {key === 'sessions' && (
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
            title={t(
              'Play a short run without this rule. Your browser’s Back button returns to your scenario.',
            )}
            onClick={() => void playDemonstration(run, bug)}
          >
            <Play aria-hidden="true" /> {harm === 'none' ? t('Show a run') : t('Show the harm')}
          </button>
        )}
      </p>
      {warning && <p className="notice setting-warning">{warning.sentence}</p>}
    </div>
  )
}
