// The markup that the debugger's panels share.

import type { ReactNode } from 'react'

interface Props {
  readonly title: ReactNode
  readonly note: ReactNode
  readonly children?: ReactNode
}

/** A part of a panel, with a heading that the note follows in small print. */
export const PanelSection = ({ title, note, children }: Props) => (
  <section>
    <h3>
      {title} <small>{note}</small>
    </h3>
    {children}
  </section>
)

/** Says why a panel has nothing to show. `children` are the buttons that lead on from there. */
export const PanelNotice = ({ title, note, children }: Props) => (
  <div className="panel-empty">
    <p>
      <b>{title}</b>
      {note}
    </p>
    {children}
  </div>
)
