import type { ReactNode } from 'react'
import './panels.css'

interface Props {
  readonly title: ReactNode
  readonly note: ReactNode
  readonly children?: ReactNode
}

/** A section of a panel. Its heading is `title`, followed by `note` in small print. */
export const PanelSection = ({ title, note, children }: Props) => (
  <section>
    <h3>
      {title} <small>{note}</small>
    </h3>
    {children}
  </section>
)

/** Says why a panel has nothing to show. `children` are buttons for what the user can do next. */
export const PanelNotice = ({ title, note, children }: Props) => (
  <div className="panel-empty">
    <p>
      <b>{title}</b>
      {note}
    </p>
    {children}
  </div>
)
