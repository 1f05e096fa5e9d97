import { Fragment, useId } from 'react'
import { useStore } from 'zustand'
import { getKeyCapLabels } from '../../services/commands/keys.ts'
import { preferencesStore, setSingleKeyShortcuts } from '../../services/ui-state/preferences.ts'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { Switch } from '../../ui/components/Switch.tsx'
import { commandTable } from '../../ui/extensions/command-table.ts'
import './keys-dialog.css'

interface Row {
  readonly group: string
  readonly does: string
  /** The alternative shortcuts, each as a list of key labels. */
  readonly ways: readonly (readonly string[])[]
}

function allRows(): readonly Row[] {
  const mac = /Mac|iP(hone|ad)/.test(navigator.platform)
  return commandTable()
    .toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0))
    .flatMap(({ group, label, keys = [], helpKeys = keys }) =>
      group === undefined
        ? []
        : [{ group, does: label, ways: helpKeys.map((key) => getKeyCapLabels(key, mac)) }],
    )
}

/** Lists all keyboard shortcuts, with a switch that turns off single-key shortcuts. */
export function KeysDialog() {
  const rows = allRows()
  const groups = [...new Set(rows.map(({ group }) => group))]
  return (
    <DialogFrame title="Keys" shape="wide">
      <SingleKeys />
      <div className="keys">
        {groups.map((group) => (
          <section key={group}>
            <h3>{group}</h3>
            <dl>
              {rows
                .filter((row) => row.group === group)
                .map((row) => (
                  <div key={row.does}>
                    <dt>
                      <Ways ways={row.ways} />
                    </dt>
                    <dd>{row.does}</dd>
                  </div>
                ))}
            </dl>
          </section>
        ))}
      </div>
    </DialogFrame>
  )
}

function SingleKeys() {
  const id = useId()
  const isOn = useStore(preferencesStore, (state) => state.singleKeys)
  return (
    <div className="keys-single">
      <div>
        <b id={id}>Single-key shortcuts</b>
        <p>Turn them off if you dictate, or if you press keys by accident. The other keys still work.</p>
      </div>
      <Switch labelId={id} value={isOn} fixed={false} onCommit={setSingleKeyShortcuts} />
    </div>
  )
}

function Ways({ ways }: Pick<Row, 'ways'>) {
  const shown = ways.length > 3 ? [ways[0], ways.at(-1)].filter((one) => one !== undefined) : ways
  return shown.map((way, i) => (
    <Fragment key={way.join()}>
      {i > 0 && <span className="keys-or">{ways.length > 3 ? 'to' : 'or'}</span>}
      {way.map((cap) => (
        <kbd className="keys-cap" key={cap}>
          {cap}
        </kbd>
      ))}
    </Fragment>
  ))
}
