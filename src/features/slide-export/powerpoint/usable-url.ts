/** Office cannot open a link of more than about 2,080 characters. */
export const MAX_URL_LENGTH = 2000

/** Whether a link works from a file that is passed on. One to a local copy of the app does not. */
export const isUsableUrl = (url: string): boolean => /^https?:/.test(url) && url.length <= MAX_URL_LENGTH
