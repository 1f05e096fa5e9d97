import { RotateCcw } from 'lucide-react'
import { useRef, useState } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { listActiveBugs } from '#core/scenario/bugs/catalog.ts'
import { showsCluster } from '#services/lesson-player/current-step.ts'
import { presentedLessonStore } from '#services/lesson-player/outline.ts'
import { BUILD_SOLUTION_URL_FRAGMENT } from '#services/routing/routes.ts'
import { closeDialog, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { FeatureSlot } from '#ui/components/extensions/registry.ts'
import { useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { BugField } from './BugField.tsx'
import { listBugSections } from './bug-sections.ts'
import { RunEndedNotice } from './SettingField.tsx'
import { useDraftSettings, useRevealSetting } from './use-draft-settings.ts'
import './settings-dialog.css'
import './bugs.css'

/**
 * Side dialog in which the user breaks rules of Raft on purpose, to see what goes wrong. The best-known rules come
 * first, and the others are grouped as in the Algorithm panel.
 */
export function BreakRuleDialog() {
  const editor = useDraftSettings()
  const { settings, clockRates, commit, disabled } = editor
  const isInLecture = useStore(presentedLessonStore) !== null
  // A slide without a cluster has no rule to break, but can still lead to a demonstration.
  const hasCluster = useLessonState(showsCluster) || !isInLecture
  const activeBugs = hasCluster ? listActiveBugs(settings, clockRates) : []
  const restoreAll = () => commit(Object.assign({}, ...activeBugs.map(({ safeSettings }) => safeSettings)))
  const focusedSetting = useUiState((state) => state.focusedSetting)
  useRevealSetting(focusedSetting, '.bug[data-broken]')
  const search = useRef<HTMLInputElement>(null)
  const [query, setQuery] = useState('')
  const sections = listBugSections(query)
  const isSearching = query.trim() !== ''
  // Open the sections that have an active bug or the setting that the dialog was opened for, or else the first section.
  // This is decided only once, so that restoring a rule does not close its section.
  const [initiallyOpenTitles] = useState(() => {
    const relevant = sections.filter(({ bugs }) =>
      bugs.some((bug) => bug.key === focusedSetting || activeBugs.includes(bug)),
    )
    return (relevant.length > 0 ? relevant : sections.slice(0, 1)).map(({ title }) => title)
  })
  return (
    <DialogFrame
      title={t('Break a rule')}
      description={
        hasCluster
          ? t(
              'Break a rule to see why Raft needs it. The change takes effect at the current time and can be undone.',
            )
          : t('Break a rule to see why Raft needs it')
      }
      shape="side"
      // A lecturer types at once, and outside a field the letters would be shortcuts.
      initialFocus={() => (isInLecture ? search.current : null)}
      footer={
        hasCluster && (
          <div className="settings-footer">
            <FeatureSlot name="safetyActions" />
            <Button small disabled={disabled || activeBugs.length === 0} onClick={restoreAll}>
              <RotateCcw aria-hidden="true" /> {t('Enforce all')}
            </Button>
          </div>
        )
      }
    >
      {disabled && hasCluster && <RunEndedNotice />}
      <input
        ref={search}
        type="search"
        className="field bug-search"
        aria-label={t('Search the rules')}
        placeholder={t('Search the rules')}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
      />
      <p role="status">{sections.length === 0 && t('No rule matches your search. Try fewer words.')}</p>
      {sections.map(({ title, bugs }) => {
        const count = bugs.filter((bug) => activeBugs.includes(bug)).length
        return (
          <details
            // A new key discards what the user has opened or closed, so that every match is visible.
            key={title + query.trim()}
            className="bug-section"
            open={isSearching || initiallyOpenTitles.includes(title)}
          >
            <summary>
              {title} <small>{bugs.length}</small>
              {count > 0 && <b>{t('{count} broken', { count })}</b>}
            </summary>
            {bugs.map((bug) => (
              <BugField key={bug.name} bug={bug} editor={editor} hasCluster={hasCluster} />
            ))}
          </details>
        )
      })}
      {!isInLecture && (
        <p className="bug-other">
          {tRich('To try any other bug, change a line of <link>the working solution in Build Raft</link>.', {
            link: (text) => (
              <a href={BUILD_SOLUTION_URL_FRAGMENT} onClick={closeDialog}>
                {text}
              </a>
            ),
          })}
        </p>
      )}
    </DialogFrame>
  )
}
