import { formatPaperSectionTitle, paperSectionUrl } from '../../content/narration/paper-sections.ts'

interface PaperSectionLinkProps {
  /** The citation as displayed, for example `§5.4.2`. */
  readonly rule: string
  readonly className?: string
  /** Pass -1 inside a list that manages keyboard focus by row. */
  readonly tabIndex?: number
}

/** A link that opens a section of the Raft paper or thesis in a new tab. */
export function PaperSectionLink({ rule, className = '', tabIndex }: PaperSectionLinkProps) {
  const title = formatPaperSectionTitle(rule)
  return (
    <a
      className={`section ${className}`}
      href={paperSectionUrl(rule)}
      target="_blank"
      rel="noreferrer"
      title={title}
      aria-label={`${rule} (${title}; opens in a new tab)`}
      tabIndex={tabIndex}
    >
      {rule}
    </a>
  )
}
