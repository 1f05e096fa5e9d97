/** Office cannot open a link of more than about 2,080 characters. */
export const MAX_URL_LENGTH = 2000

/** Whether a link is to the web, and short enough to work from a file. */
export const isUsableUrl = (url: string): boolean => /^https?:/.test(url) && url.length <= MAX_URL_LENGTH
