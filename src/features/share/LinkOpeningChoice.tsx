import { type ReactNode, useId } from 'react'
import type { Episode } from '#analysis/episodes/episode.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { LinkOpening } from '#services/persistence/scenario-repository.ts'
import { findLeadInEpisode } from '#services/sharing/lead-in.ts'
import { canSummarize } from '#services/summary/open-summary.ts'
import { PanelErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { lazyPane } from '#ui/components/lazy/lazy-component.tsx'
import { Segments } from '#ui/components/Segments.tsx'
import './share-dialog.css'

const LinkSummaryPreview = lazyPane(() =>
  import('./LinkSummaryPreview.tsx').then((module) => module.LinkSummaryPreview),
)

const OPTIONS = [
  { value: 'moment', label: t('At this moment') },
  { value: 'leadIn', label: t('Just before it') },
  { value: 'summary', label: t('On the summary') },
] as const

interface Props {
  readonly opening: LinkOpening
  /** The link's title and note, for the preview. */
  readonly title: string
  readonly note: string
  readonly onChange: (opening: LinkOpening) => void
}

/** The Share dialog's choice of where the link opens, with a preview if that is the summary. */
export function LinkOpeningChoice({ opening, title, note, onChange }: Props): ReactNode {
  const id = useId()
  const run = useRun()
  return (
    <div className="share-opening">
      <span id={id}>{t('Link opens')}</span>
      <Segments
        className="share-opening-options"
        aria-labelledby={id}
        options={OPTIONS.filter(({ value }) => value !== 'summary' || canSummarize(run))}
        value={opening}
        disabled={!hasRunBegun(run)}
        onChange={onChange}
      />
      {opening === 'summary' && (
        <section className="share-opening-preview" aria-label={t('Preview')}>
          <PanelErrorBoundary name={t('The panel')}>
            <LinkSummaryPreview title={title} note={note} />
          </PanelErrorBoundary>
        </section>
      )}
    </div>
  )
}

/** Whether the run is past its first microsecond, and so has something to play or to summarize. */
const hasRunBegun = (run: Run): boolean => run.player.now >= 1

/** Returns where a link to the displayed position opens: as chosen earlier, unless that is not offered here. */
export function getLinkOpening(run: Run, chosen: LinkOpening): LinkOpening {
  const isOffered = hasRunBegun(run) && (chosen !== 'summary' || canSummarize(run))
  return isOffered ? chosen : 'moment'
}

/** What a link with a lead-in does, by the kind of the latest episode. */
const LEAD_IN_DESCRIPTIONS: Readonly<Record<Episode['kind'], string>> = {
  election: t('The link starts before the election and plays up to this moment.'),
  command: t('The link starts before the command and plays up to this moment.'),
  catchUp: t('The link starts before the catch-up and plays up to this moment.'),
  repair: t('The link starts before the repair and plays up to this moment.'),
  snapshot: t('The link starts before the snapshot transfer and plays up to this moment.'),
  membership: t('The link starts before the membership change and plays up to this moment.'),
}

/** Says what the recipient of a link to the displayed position sees first. */
export function describeLinkOpening(run: Run, opening: LinkOpening): string {
  if (opening === 'moment') return t('The link opens the same cluster at the same moment.')
  if (opening === 'summary') return t('The link opens on a summary of the run up to this moment.')
  const episode = findLeadInEpisode(run)
  return episode
    ? LEAD_IN_DESCRIPTIONS[episode.kind]
    : t('The link opens the same cluster and plays up to this moment.')
}
