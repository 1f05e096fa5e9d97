import type { Run } from '../../../engine/client/run/run.ts'
import { takeStep } from '../../../services/actions/edit.ts'
import { newId } from '../../../services/persistence/chance.ts'
import { speakerAddress } from '../../../services/routing/routes.ts'
import { lastingStore } from '../../../services/storage/safe-storage.ts'
import { actIn, isAway, jumpTo, tourOf } from '../../../services/tour/tour.ts'
import { activeComparison, isScreenBlank } from '../../../services/ui-state/page.ts'
import { executeCommand } from '../../../ui/extensions/command-table.ts'
import { lineTo, type Shown } from './channel.ts'

/** Outlives a reload of the hall, so that the speaker's window finds it again. */
const tab = lastingStore(() => sessionStorage)
const HALL = 'whitewater.hall'

function hallId(): string {
  const id = tab.get(HALL) ?? newId()
  tab.set(HALL, id)
  return id
}

/** Opens the speaker's window beside this one. False if the browser does not let it. */
export const openSpeaker = (): boolean =>
  window.open(speakerAddress(hallId()), 'whitewater-speaker', 'popup,width=1180,height=760') !== null

/** How often it is told what the hall shows, in ms, and how often at least, so that it knows that the hall is there. */
const OFTEN_MS = 100
const AT_LEAST_MS = 1000

/** Keeps the speaker's window up with a hall, and does there what the speaker wants. Returns how to end that. */
export function hostSpeaker(run: Run, onSpeaker: () => void): () => void {
  let isThere = false
  let told: { key: string; at: number; scenario: Shown['scenario'] } = { key: '', at: 0, scenario: null }
  const tell = () => {
    const { frame, scenario } = run.state.getState()
    if (!isThere || frame === null) return
    const shown = shownBy(run, run.player.here(frame))
    const key = JSON.stringify(shown)
    const now = performance.now()
    if (key === told.key && scenario === told.scenario && now - told.at < AT_LEAST_MS) return
    line.tell({ ...shown, scenario: scenario === told.scenario ? null : scenario })
    told = { key, at: now, scenario }
  }
  const line = lineTo('speaker', hallId(), (wish) => {
    isThere = true
    if (wish.kind === 'hello') {
      told = { key: '', at: 0, scenario: null }
      onSpeaker()
    } else if (wish.kind === 'command') executeCommand(run, wish.id)
    else if (wish.kind === 'stop') void jumpTo(run, wish.stop - 1)
    else takeStep(run, wish.step)
    tell()
  })
  // A speaker's window that was there before a reload of this one says hello again.
  line.tell('who is there?')
  const timer = setInterval(tell, OFTEN_MS)
  return () => {
    clearInterval(timer)
    line.close()
  }
}

function shownBy(run: Run, position: Shown['position']): Omit<Shown, 'scenario'> {
  const tour = tourOf(run).getState()
  const { legs, index, isAnswered } = tour
  const { text = '', question = null, notes = '' } = legs[index]?.stop ?? {}
  const act = actIn(tour)
  const next = legs[index + 1]
  return {
    position,
    title: act.title,
    stop: index + 1,
    stops: legs.length,
    words: text,
    question: question === null || question.kind === 'do' ? '' : question.text,
    isAnswered,
    notes: [act.notes, notes].filter(Boolean).join('\n\n'),
    next: next === undefined ? '' : next.act === act ? next.stop.text : `**${next.act.title}**`,
    isAway: isAway(run, tour) || activeComparison() !== null,
    isBlank: isScreenBlank(),
  }
}
