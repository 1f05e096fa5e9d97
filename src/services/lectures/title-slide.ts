import { createStore } from 'zustand/vanilla'

/** What a lecture shows before its first step. It has no step number, so that links to steps are unaffected. */
export interface TitleSlide {
  readonly title: string
  readonly about: string
}

/** The title slide of the open lecture, if it has one, and whether it is on screen in place of the first step. */
export const titleSlideStore = createStore<{ readonly slide: TitleSlide | null; readonly isShown: boolean }>(
  () => ({ slide: null, isShown: false }),
)

/** Returns the title slide if it is on screen. Call it directly, or use it as a selector of `titleSlideStore`. */
export const getShownTitleSlide = ({ slide, isShown } = titleSlideStore.getState()): TitleSlide | null =>
  isShown ? slide : null

/** Shows or hides the open lecture's title slide. */
export const setTitleSlideShown = (isShown: boolean): void => titleSlideStore.setState({ isShown })
