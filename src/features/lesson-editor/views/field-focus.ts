// Where the focus goes after an edit. Outside a field, a letter can be a shortcut that changes the cluster, so whatever
// adds a field puts the focus in it.

/** The fields of the selected slide. Each has the name `step-` and one of these. */
type FieldName =
  'title' | 'text' | 'description' | 'author' | 'course' | 'alt' | 'question' | `option-${number}`

/** Moves the focus to the end of a field of the selected slide, once that has been rendered. */
export const focusStepField = (name: FieldName): void =>
  void requestAnimationFrame(() => {
    const field = findField(name)
    field?.focus()
    field?.setSelectionRange(field.value.length, field.value.length)
  })

/**
 * Like `focusStepField`, for a new field that already has a suggested text. Typing replaces that text. On a touch screen
 * the focus stays, because the keyboard would cover the slide that was just made.
 */
export function offerStepField(name: FieldName): void {
  if (isTouchScreen()) return
  requestAnimationFrame(() => {
    findField(name)?.focus()
    findField(name)?.select()
  })
}

/** Moves the focus to the text of the selected slide's question or, given its index, to an option. */
export const focusQuestionField = (option: number | null): void =>
  focusStepField(option === null ? 'question' : `option-${option}`)

/** Moves the focus from a button that is about to disappear to the form around it, where no key does any harm. */
export const focusForm = (button: Element): void =>
  button.closest<HTMLElement>('.editor-form')?.focus({ preventScroll: true })

/** Moves the focus to the thumbnail of the shown slide, once that has been rendered. */
export const focusShownThumbnail = (): void =>
  void requestAnimationFrame(() =>
    document.querySelector<HTMLElement>('.step-thumbnail[aria-current]')?.focus(),
  )

/** Whether the device has no pointer but touch, and so types on its screen. */
export const isTouchScreen = (): boolean => matchMedia('(hover: none) and (pointer: coarse)').matches

const findField = (name: FieldName) => document.querySelector<HTMLTextAreaElement>(`[name="step-${name}"]`)
