import './step-content.css'

/** The letter before an option's text, if it has one. The space separates the two for screen readers and exports. */
export const OptionLetter = ({ letter }: { readonly letter: string | undefined }) =>
  letter !== undefined && <span className="option-letter">{letter}. </span>
