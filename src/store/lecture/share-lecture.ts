import type { Lecture } from '../../scenario/lecture.ts'
import { encodeLecture } from '../../scenario/lecture-link.ts'
import { fitsLink } from '../../scenario/link.ts'
import { copyText } from '../keeping/share.ts'
import { fullAddress } from '../lesson/place.ts'
import { say } from '../page/page.ts'
import { talkAddress } from './address.ts'
import { saveLecture } from './save-lecture.ts'

/** A link that holds the whole lecture, but not the speaker's notes. */
export async function copyLecture(lecture: Lecture): Promise<void> {
  const link = encodeLecture(lecture).then((text) => fullAddress(talkAddress(text)))
  if (!fitsLink(await link)) {
    say(
      'This lecture is too long for a link: it holds large scenarios of your own. Send it as a file.',
      'bad',
      {
        label: 'Save to file',
        run: () => saveLecture(lecture),
      },
    )
  } else if (await copyText(link)) say('Link copied. Whoever opens it can follow the lecture.')
  else say('This browser does not let the page copy. Save the lecture to a file instead.', 'bad')
}
