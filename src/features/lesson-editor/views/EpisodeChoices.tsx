import { useEffect, useState } from 'react'
import { formatEpisodeLabel } from '#content/narration/episodes.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { describeDuration } from '#content/narration/sentence.ts'
import { formatNodeName, micros } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { closeDialog, showToast } from '#services/ui-state/ui-store.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { isFault, type RunPart } from '../state/episode-rests.ts'
import { listChosenSteps, prepareRunChoice, type RunChoice } from '../state/lesson-from-run.ts'
import { countShortSlides, type RunSlides } from '../state/run-slides.ts'
import './lesson-editor.css'

/** The progress bar moves in this many steps, because each renders the dialog again. */
const PROGRESS_STEPS = 10

/**
 * Holds a dialog's choice of episodes, which is `undefined` until they are ready. Until then, `done` goes from 0 to 1.
 * A failure closes the dialog, and closing it cancels the work.
 */
export function useRunChoice() {
  const run = useRun()
  const [choice, setChoice] = useState<RunChoice>()
  const [done, setDone] = useState(0)
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const onProgress = (share: number) => setDone(Math.floor(share * PROGRESS_STEPS) / PROGRESS_STEPS)
    void trackWork(prepareRunChoice(run, { signal, onProgress })).then(setChoice, () => {
      if (signal.aborted) return
      closeDialog()
      showToast(t('This run could not be turned into slides. Reload the page and try again.'), 'bad')
    })
    return () => controller.abort()
  }, [run])
  return { choice, setChoice, done, steps: choice === undefined ? [] : listChosenSteps(choice) }
}

/** Takes the place of the episodes until they are ready. */
export const EpisodeProgress = ({ done }: { readonly done: number }) => (
  <label className="episode-progress" aria-busy="true">
    {t('Finding the episodes…')} <progress value={done} />
  </label>
)

interface Props {
  readonly choice: RunChoice
  readonly onChange: (choice: RunChoice) => void
}

/** Checkboxes for including each episode of a run and for telling it in full, and one for its scenario's steps. */
export function EpisodeChoices({ choice, onChange }: Props) {
  const { ownSteps, keepsOwnSteps, slides, chosenParts, fullParts } = choice
  const choose = (parts: readonly RunPart[]) => onChange({ ...choice, chosenParts: parts })
  return (
    <fieldset className="episode-choices" aria-label={t('Episodes')}>
      {slides.isExcerpt && <p>{describeExcerpt(slides)}</p>}
      {ownSteps.length > 0 && (
        <Row
          name={t('The scenario’s own steps')}
          count={ownSteps.length}
          isChosen={keepsOwnSteps}
          onChange={(isChosen) => onChange({ ...choice, keepsOwnSteps: isChosen })}
        />
      )}
      {slides.parts.length === 0 && <p>{t('Nothing has happened in this run yet.')}</p>}
      {slides.parts.length > 1 && <AllEpisodes parts={slides.parts} chosen={chosenParts} onChange={choose} />}
      {slides.parts.map((part, i) => {
        const shortCount = countShortSlides(slides, part)
        const isChosen = chosenParts.includes(part)
        const isFull = fullParts.includes(part)
        return (
          <div key={i} className="episode-choice">
            <Row
              name={namePart(part)}
              fault={part.rests.map((index) => slides.rests[index]).find(isFault)?.step.title}
              count={isFull ? part.rests.length : shortCount}
              isChosen={isChosen}
              onChange={(isOn) => choose(toggle(chosenParts, part, isOn))}
            />
            <label data-hidden={shortCount >= part.rests.length}>
              <input
                type="checkbox"
                aria-label={t('{episode}: in full', { episode: namePart(part) })}
                checked={isChosen && isFull}
                onChange={({ currentTarget: { checked } }) =>
                  onChange({
                    ...choice,
                    chosenParts: toggle(chosenParts, part, isChosen || checked),
                    fullParts: toggle(fullParts, part, checked),
                  })
                }
              />
              <small>{t('In full')}</small>
            </label>
          </div>
        )
      })}
      {haveSharedRests(slides) && <p>{t('Episodes that overlap share slides.')}</p>}
    </fieldset>
  )
}

const toggle = (parts: readonly RunPart[], part: RunPart, isOn: boolean): RunPart[] => [
  ...parts.filter((other) => other !== part),
  ...(isOn ? [part] : []),
]

const haveSharedRests = ({ parts, rests }: RunSlides): boolean =>
  parts.flatMap((part) => part.rests).length > rests.length

/** Says in a dialog's footer how many slides the choice makes. */
export const SlideCount = ({ count }: { readonly count: number }) => (
  <p className="episode-total" role="status">
    {formatSlideCount(count)}
  </p>
)

const formatSlideCount = (count: number): string =>
  t('{count, plural, one {# slide} other {# slides}}', { count })

interface AllEpisodesProps {
  readonly parts: readonly RunPart[]
  readonly chosen: readonly RunPart[]
  readonly onChange: (chosen: readonly RunPart[]) => void
}

const AllEpisodes = ({ parts, chosen, onChange }: AllEpisodesProps) => (
  <label className="episode-choices-all">
    <input
      type="checkbox"
      checked={chosen.length === parts.length}
      ref={(input) => {
        if (input !== null) input.indeterminate = chosen.length > 0 && chosen.length < parts.length
      }}
      onChange={({ currentTarget }) => onChange(currentTarget.checked ? parts : [])}
    />
    {t('All episodes')}
  </label>
)

interface RowProps {
  readonly name: string
  /** The title of the first slide about a fault, if there is one. */
  readonly fault?: string | undefined
  readonly count: number
  readonly isChosen: boolean
  readonly onChange: (isChosen: boolean) => void
}

const Row = ({ name, fault, count, isChosen, onChange }: RowProps) => (
  <label>
    <input
      type="checkbox"
      checked={isChosen}
      onChange={({ currentTarget }) => onChange(currentTarget.checked)}
    />
    <span>
      {name} {fault !== undefined && <small>{fault}</small>}
    </span>{' '}
    <small>{formatSlideCount(count)}</small>
  </label>
)

const describeExcerpt = ({ rests }: RunSlides): string =>
  t(
    'This run is long, so the list covers {start} to {end}. For other episodes, first move playback to them.',
    {
      start: describeDuration(rests[0]?.step.at ?? micros(0)),
      end: describeDuration(rests.at(-1)?.step.at ?? micros(0)),
    },
  )

function namePart({ episode, isRoutine }: RunPart): string {
  if (episode === null) return t('Other events')
  const label = formatEpisodeLabel(episode, 0)
  switch (episode.kind) {
    case 'election': {
      const { winner, term, splitTerm } = episode
      if (winner !== null)
        return t('Election of {server} in term {term}', {
          server: formatNodeName(winner),
          term: displayTerm(term),
        })
      if (isRoutine) return t('More undecided elections')
      return splitTerm === undefined ? t('Undecided election') : label
    }
    case 'command':
      if (episode.otherCommandCount) return label
      return episode.outcome === 'lost'
        ? t('Command {command} (lost)', { command: label })
        : t('Command {command}', { command: label })
    case 'membership':
      return t('Membership change')
    case 'catchUp':
      return t('Catch-up of {servers}', { servers: formatNodeList(episode.followers) })
    case 'repair':
      return t('Log repair on {servers}', { servers: formatNodeList(episode.followers) })
    case 'snapshot':
      return t('Snapshot transfer to {servers}', { servers: formatNodeList(episode.followers) })
  }
}
