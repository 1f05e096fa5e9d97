/**
 * Converts the address of a lecture, which is now a lesson, or of its editor or list. Any other fragment is returned
 * unchanged.
 */
export const upgradeLectureAddress = (fragment: string): string =>
  fragment
    .replace(/^#\/talk\//, '#/learn/')
    .replace(/^#\/lectures\//, '#/write/')
    .replace(/^#\/lectures$/, '#/teach')
