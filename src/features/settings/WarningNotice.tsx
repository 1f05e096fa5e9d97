import './settings-dialog.css'

/** A warning about the settings, shown below the field that it concerns. */
export const WarningNotice = ({ sentence }: { readonly sentence: string }) => (
  <p className="notice setting-warning">{sentence}</p>
)

/** Scrolls to the first `WarningNotice` on the page, if there is one. */
export const scrollToFirstWarning = (): void =>
  document.querySelector('.setting-warning')?.scrollIntoView({ block: 'center' })
