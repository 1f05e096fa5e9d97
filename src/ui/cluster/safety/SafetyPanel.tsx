import { RAFT_PAPER_URL } from '../../../content/narration/paper-sections.ts'
import { SAFETY_PROPERTY_TEXT } from '../../../content/narration/safety/safety.ts'
import {
  getSafetyPropertyStatus,
  type SafetyPropertyStatus,
} from '../../../content/narration/safety/status.ts'
import type { SafetyPropertyId } from '../../../core/check/properties.ts'
import type { SafetyFrame } from '../../../engine/protocol/protocol.ts'
import { seekToEvent } from '../../../services/actions/navigate.ts'
import { listViolationFrames } from '../../../services/tour/broken.ts'
import { formatMillis } from '../../components/format.ts'
import { PaperSectionLink } from '../../components/Section.tsx'
import { FeatureSlot } from '../../extensions/registry.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { ViolationDetails } from './BrokenHere.tsx'
import './safety.css'

const ALL_PROPERTIES = Object.keys(SAFETY_PROPERTY_TEXT) as SafetyPropertyId[]
const CLIENT_PROPERTIES: readonly SafetyPropertyId[] = ['ExactlyOnce', 'Linearizability']
const FIGURE_3_PROPERTIES = ALL_PROPERTIES.filter((id) => SAFETY_PROPERTY_TEXT[id].section === 'Fig. 3')
const LEMMAS = ALL_PROPERTIES.filter(
  (id) => !FIGURE_3_PROPERTIES.includes(id) && !CLIENT_PROPERTIES.includes(id),
)

/**
 * Side panel that shows whether each safety property has held up to the playhead, with details of any
 * violation.
 */
export function SafetyPanel() {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  if (frame === null) return null
  const { safety } = frame
  return (
    <div className="panel">
      {listViolationFrames(run, frame).map((broken) => (
        <ViolationDetails key={`${broken.epoch} ${broken.events}`} frame={broken} events={frame.events} />
      ))}
      {!run.isRecorded && <FeatureSlot name="safetyActions" />}
      <PropertyList
        ids={FIGURE_3_PROPERTIES}
        safety={safety}
        name="safety properties"
        note="checked after every event"
      />
      {!run.isRecorded && (
        <>
          <PropertyList ids={LEMMAS} safety={safety} name="conditions" note="that their proofs lean on" />
          <PropertyList
            ids={CLIENT_PROPERTIES}
            safety={safety}
            name="promises to clients"
            note="checked at every answer"
          />
        </>
      )}
      <p className="safety-explanation">
        The names and sections are those of{' '}
        <a href={RAFT_PAPER_URL} target="_blank" rel="noreferrer">
          the Raft paper
        </a>{' '}
        by Ongaro and Ousterhout, or, with a D, of Ongaro’s dissertation. Everything is judged up to the
        moment on the screen, from what the servers hold and what clients see, never from what servers say.
      </p>
      {!run.isRecorded && <FeatureSlot name="safetyPanelFooter" />}
    </div>
  )
}

interface PropertyListProps {
  readonly ids: readonly SafetyPropertyId[]
  readonly safety: SafetyFrame
  readonly name: string
  readonly note: string
}

function PropertyList({ ids, safety, name, note }: PropertyListProps) {
  const states = ids.map((id) => getSafetyPropertyStatus(id, safety))
  const holding = states.filter(({ kind }) => kind === 'holds').length
  return (
    <section>
      <h3>
        {holding} of {ids.length} {name} hold <small>{note}</small>
      </h3>
      <ul className="safety-list">
        {ids.map((id, i) => (
          <PropertyRow key={id} id={id} state={states[i] as SafetyPropertyStatus} />
        ))}
      </ul>
    </section>
  )
}

const STATUS_SYMBOLS = { holds: '✓', broken: '✗', unknown: '?' } as const

function PropertyRow({ id, state }: { id: SafetyPropertyId; state: SafetyPropertyStatus }) {
  const run = useRun()
  const { name, statement, section } = SAFETY_PROPERTY_TEXT[id]
  return (
    <li data-state={state.kind} data-guaranteed={state.kind === 'broken' ? state.promised : undefined}>
      <span className="safety-state">
        <span aria-hidden="true">{STATUS_SYMBOLS[state.kind]}</span>
        {state.kind === 'broken' ? 'violated' : state.kind}
      </span>
      <div>
        <p>
          <b>{name}</b>
          {statement}
        </p>
        {state.kind === 'broken' && (
          <button type="button" className="safety-time" onClick={() => seekToEvent(run, state.event + 1)}>
            at {formatMillis(state.at)} ms
          </button>
        )}
        {state.note !== null && <p className="safety-explanation">{state.note}</p>}
      </div>
      <PaperSectionLink className="safety-section" rule={section} />
    </li>
  )
}
