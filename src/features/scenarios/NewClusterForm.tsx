import { Dices } from 'lucide-react'
import { type FormEvent, useId, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { CLUSTER_SIZES, createBlankScenario } from '#services/persistence/cluster-size.ts'
import { parseSeedInput } from '#services/persistence/library.ts'
import { randomSeed } from '#services/persistence/random.ts'
import { Button } from '#ui/components/Button.tsx'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { Segments } from '#ui/components/Segments.tsx'
import './scenarios-dialog.css'

const SIZE_OPTIONS = CLUSTER_SIZES.map((size) => ({ value: size, label: `${size}` }))

/** Form that creates an empty scenario from a server count and a random seed. */
export function NewClusterForm({ onStart }: { onStart: (scenario: Scenario) => void }) {
  const run = useRun()
  const id = useId()
  const [servers, setServers] = useState(() => run.state.getState().scenario.servers)
  const [seedText, setSeedText] = useState(() => `${randomSeed()}`)
  const seed = parseSeedInput(seedText)
  const start = (event: FormEvent) => {
    event.preventDefault()
    if (seed !== null) onStart(createBlankScenario(servers, seed))
  }
  return (
    <form className="card user-scenario-section" onSubmit={start} aria-label={t('New cluster')}>
      <h3>
        <ClusterSizeIcon servers={servers} /> {t('New cluster')}
      </h3>
      <span id={`${id}-servers`}>{t('Servers')}</span>
      <Segments
        aria-labelledby={`${id}-servers`}
        options={SIZE_OPTIONS}
        value={servers}
        onChange={setServers}
      />
      <label htmlFor={`${id}-seed`}>{t('Seed: the same seed gives the same history')}</label>
      <div className="user-scenario-row">
        <input
          id={`${id}-seed`}
          className="field mono"
          inputMode="numeric"
          autoComplete="off"
          value={seedText}
          aria-invalid={seed === null}
          aria-describedby={`${id}-bad`}
          onChange={({ currentTarget }) => setSeedText(currentTarget.value)}
        />
        <Button label={t('Pick a random seed')} onClick={() => setSeedText(`${randomSeed()}`)}>
          <Dices aria-hidden="true" />
        </Button>
      </div>
      <p id={`${id}-bad`} className="user-scenario-error" aria-live="polite">
        {seed === null && t(/* id: invalidSeed */ 'Enter a whole number from 0 to 4,294,967,295.')}
      </p>
      <button type="submit" className="button primary" disabled={seed === null}>
        {t('Start')}
      </button>
    </form>
  )
}

/** Angle 0 points to the right, so the top of the circle is a quarter turn earlier. */
const QUARTER_TURN = 0.25

/** An icon with one dot per server, arranged clockwise in a circle from the top. A single dot is centered. */
export function ClusterSizeIcon({ servers }: { servers: number }) {
  const angles = Array.from({ length: servers }, (_, i) => (i / servers - QUARTER_TURN) * 2 * Math.PI)
  const radius = servers === 1 ? 0 : 9
  const dotRadius = servers > 6 ? 2.4 : 3
  return (
    <svg className="ring" viewBox="-13 -13 26 26" aria-hidden="true">
      {servers > 1 && <circle className="ring-line" r={radius} />}
      {angles.map((angle) => (
        <circle key={angle} cx={radius * Math.cos(angle)} cy={radius * Math.sin(angle)} r={dotRadius} />
      ))}
    </svg>
  )
}
