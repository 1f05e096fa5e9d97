import { Link, Presentation } from 'lucide-react'
import { useContext, useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import type { ViewCommandHandler } from '#services/commands/command.ts'
import { experimentUrlFragment, type RouteOfKind } from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import {
  isPresenting,
  isScreenBlank,
  showToast,
  stopPresenting,
  toggleBlankScreen,
  useUiState,
} from '#services/ui-state/ui-store.ts'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { usePageTitle } from '#ui/components/hooks/browser.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { FileOpenerContext } from '#ui/components/hooks/use-file-picker.ts'
import { useFocusRecovery } from '#ui/components/keyboard/focus.ts'
import { useKeyboardCommands } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { ExitPresentationButton } from '#ui/lesson/present-mode/ExitPresentationButton.tsx'
import { PresentationBlackout } from '#ui/lesson/present-mode/PresentationBlackout.tsx'
import { useOpenInSimulator } from '#ui/lesson/use-open-in-simulator.ts'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { addExperimentToLesson } from './add-to-lesson.ts'
import { ExperimentControls, SetupButton } from './ExperimentControls.tsx'
import { ExperimentList } from './ExperimentList.tsx'
import { EXPORT_FORMATS, ExportMenu } from './ExportMenu.tsx'
import { exportExperiment } from './results/export.tsx'
import { ResultsView } from './results/ResultsView.tsx'
import { encodeExperimentSource, useRoutedExperiment } from './state/persistence.ts'
import { experimentStore, useExperimentState } from './state/store.ts'
import './styles/experiments.css'
import '#ui/workspace/header.css'

/** The handlers of the commands that are available only while this page is shown. */
const COMMAND_HANDLERS: readonly ViewCommandHandler[] = [
  { id: 'experiment.share', run: () => void copyExperimentLink() },
  { id: 'experiment.lesson', run: () => void addExperimentToLesson(null) },
  ...EXPORT_FORMATS.map((format) => ({
    id: `experiment.${format}` as const,
    run: () => void exportExperiment(format),
  })),
  { id: 'page.cancel', enabled: () => isPresenting(), run: stopPresenting },
  { id: 'presentation.blank', enabled: () => isPresenting(), run: toggleBlankScreen },
]

/** The page on which users simulate a scenario with many seeds, plot a metric and watch single runs. */
export function ExperimentsPage({ route }: { route: RouteOfKind<'experiments'> }) {
  const run = useRun()
  const definition = useExperimentState((state) => state.definition)
  const presenting = useUiState(isPresenting)
  const isBlank = useUiState(isScreenBlank)
  const [showsControlsWhilePresenting, setShowsControlsWhilePresenting] = useState(false)
  const openFile = useContext(FileOpenerContext)
  const openInSimulator = useOpenInSimulator()
  const watchRun = (scenario: Scenario) => {
    openInSimulator(scenario)
    // Start paused, so that the user can read the scenario's first step, which says what is measured. Its Next button
    // plays the run.
    pausePlayback(run)
  }
  const panes = useRef<HTMLDivElement>(null)
  // Scroll to the top when another experiment opens, because on a small screen the list of experiments is below the
  // results. The effect depends on the list of series, which a slider leaves alone, so a slider does not scroll.
  const series = definition?.vary
  useEffect(() => {
    if (series !== undefined && panes.current !== null) panes.current.scrollTop = 0
  }, [series])
  useRoutedExperiment(route)
  useKeyboardCommands({ only: ['presentation.toggle', 'dialog.qrCode'], bindings: COMMAND_HANDLERS })
  useFocusRecovery()
  usePageTitle(t('Experiments'))
  return (
    <div className="experiments" data-presenting={presenting || undefined}>
      {presenting ? <ToastRegion /> : <ExperimentsHeader />}
      {definition !== null && (
        <div className="experiment-panes" ref={panes}>
          <ResultsView definition={definition} onWatch={watchRun} />
          {(!presenting || showsControlsWhilePresenting) && <ExperimentControls definition={definition} />}
          {!presenting && <ExperimentList definition={definition} />}
        </div>
      )}
      {presenting && (
        <footer className="experiment-presenter">
          <SetupButton isPressed={showsControlsWhilePresenting} onChange={setShowsControlsWhilePresenting} />
          <ExitPresentationButton />
        </footer>
      )}
      {isBlank && <PresentationBlackout />}
      <FileDropZone
        text={t('Drop an experiment file to run it')}
        onFile={(...files) => void openFile?.(run, ...files)}
      />
    </div>
  )
}

function ExperimentsHeader() {
  return (
    <SiteHeader>
      <ExportMenu />
      <CommandButton command="presentation.toggle" hideShortcut aria-label={t('Present')}>
        <Presentation className="narrow-only" aria-hidden="true" />{' '}
        <span className="wide-only">{t('Present')}</span>
      </CommandButton>
      <CommandButton command="experiment.share" aria-label={t('Share')}>
        <Link className="narrow-only" aria-hidden="true" /> <span className="wide-only">{t('Share')}</span>
      </CommandButton>
    </SiteHeader>
  )
}

/** Copies a link to the open experiment. If the experiment is too large for a link, offers to save a file instead. */
async function copyExperimentLink(): Promise<void> {
  const { definition } = experimentStore.getState()
  if (definition === null) return
  // Safari allows copying only if it starts within the click, so the text is passed as a promise.
  const url = encodeExperimentSource(definition).then((encoded) =>
    encoded === null
      ? Promise.reject(new RangeError('too long'))
      : buildPublicUrl(experimentUrlFragment(encoded)),
  )
  await copyLink(url).catch(() =>
    showToast(t('This experiment is too large for a link. Share it as a file instead.'), 'bad', {
      label: t('Save to file'),
      run: () => void exportExperiment('file'),
    }),
  )
}
