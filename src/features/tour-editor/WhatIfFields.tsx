import { currentLeader } from '../../analysis/queries/cluster.ts'
import { describeIntervention } from '../../content/narration/interventions.ts'
import { formatMessageTitle } from '../../content/narration/messages.ts'
import { formatNodeName, type Micros, millis } from '../../core/base/ids.ts'
import type { TourQuestion } from '../../core/scenario/tour-step.ts'
import type { Intervention } from '../../core/simulation/script.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { listPossibleServerInterventions } from '../../ui/cluster/actions/server-actions.ts'
import { formatDurationMs } from '../../ui/components/format.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'

type WhatIfStepQuestion = Extract<TourQuestion, { kind: 'what if' }>

const COMPARISON_DURATIONS = [50, 100, 200, 500, 1000, 2000, 5000].map(millis)

interface WhatIfFieldsProps {
  /** The simulated time of the tour step. */
  readonly at: Micros
  readonly question: WhatIfStepQuestion
  readonly change: (question: TourQuestion) => void
}

/** Edits a what-if question: the intervention in the second run, and how long the comparison plays. */
export function WhatIfFields({ at, question, change }: WhatIfFieldsProps) {
  const { act, until } = question
  const groupsJson = useRunState(({ frame }) =>
    frame === null ? '' : JSON.stringify(listInterventions(frame)),
  )
  const groups: readonly InterventionGroup[] = groupsJson === '' ? [] : JSON.parse(groupsJson)
  const selected = JSON.stringify(act)
  const isListed = groups.some(({ options }) => options.some(([, one]) => JSON.stringify(one) === selected))
  const put = (next: Intervention) =>
    // Regenerate the question text only if the author has not edited it.
    change({
      ...question,
      act: next,
      text: question.text === defaultQuestionText(act) ? defaultQuestionText(next) : question.text,
    })
  const duration = (until - at) as Micros
  return (
    <>
      <div className="step-field">
        <label htmlFor="what-if-act">What happens in the second cluster</label>
        <select
          id="what-if-act"
          className="field"
          value={selected}
          onChange={({ currentTarget: { value } }) => put(JSON.parse(value))}
        >
          {!isListed && <option value={selected}>{describeIntervention(act)}</option>}
          {groups.map(({ name, options }) => (
            <optgroup key={name} label={name}>
              {options.map(([label, one]) => (
                <option key={JSON.stringify(one)} value={JSON.stringify(one)}>
                  {label}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </div>
      <div className="step-field">
        <label htmlFor="what-if-time">For how long both clusters are shown</label>
        <select
          id="what-if-time"
          className="field"
          value={duration}
          onChange={({ currentTarget: { value } }) =>
            change({ ...question, until: (at + Number(value)) as Micros })
          }
        >
          {[...new Set([...COMPARISON_DURATIONS, duration])]
            .sort((a, b) => a - b)
            .map((time) => (
              <option key={time} value={time}>
                {formatDurationMs(time)}
              </option>
            ))}
        </select>
      </div>
    </>
  )
}

/**
 * Returns "What if the leader crashes?", using the first server if there is no leader, or `null` without
 * servers.
 */
export function defaultWhatIfQuestion(run: Run, at: Micros): WhatIfStepQuestion | null {
  const servers = run.state.getState().frame?.servers ?? []
  const server = currentLeader(servers) ?? servers[0]
  if (server === undefined) return null
  const act: Intervention = { kind: 'Crash', server: server.id }
  return {
    kind: 'what if',
    text: defaultQuestionText(act),
    act,
    until: (at + millis(500)) as Micros,
    reply: '',
  }
}

const defaultQuestionText = (act: Intervention): string => `What if ${describeIntervention(act)}?`

interface InterventionGroup {
  readonly name: string
  readonly options: readonly (readonly [string, Intervention])[]
}

/** Lists the interventions available in a frame, grouped for a select menu. */
function listInterventions({ servers, flights, cuts }: Frame): readonly InterventionGroup[] {
  const messages = flights.map(
    ({ name, message: { kind, from, to } }): InterventionGroup['options'][number] => [
      `${formatMessageTitle(kind)} ${formatNodeName(from)} → ${formatNodeName(to)} is lost`,
      { kind: 'Drop', message: name },
    ],
  )
  const heal: InterventionGroup = { name: 'Network', options: [['the network heals', { kind: 'Heal' }]] }
  return [
    ...servers.map((server) => ({
      name: formatNodeName(server.id),
      options: listPossibleServerInterventions(server),
    })),
    ...(messages.length === 0 ? [] : [{ name: 'Messages', options: messages }]),
    ...(cuts.length === 0 ? [] : [heal]),
  ]
}
