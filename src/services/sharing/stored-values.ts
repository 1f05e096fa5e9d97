import { toFields } from '../storage/merges.ts'
import { declareStored } from '../storage/stored-value.ts'

/** The address of each saved lesson's web page. It is not backed up, because no file may set where links lead. */
export const pageAddresses = declareStored({ key: 'whitewater.page-address.' })

/** What each saved lesson's web page held when it was last saved. */
export const pageContents = declareStored({
  key: 'whitewater.page-contents.',
  parse: toFields,
  backup: { isOverruled: () => false },
})
