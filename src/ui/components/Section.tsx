import { formatPaperSectionTitle, paperSectionUrl } from '../../content/narration/paper-sections.ts'

interface Props {
  /** As sentences name it: `§5.4.2` */
  readonly rule: string
  readonly className?: string
  /** −1 where a list is walked through by its rows. */
  readonly tabIndex?: number
}

/** A section of the paper or the dissertation: a link to where it can be read. */
export function Section({ rule, className = '', tabIndex }: Props) {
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
