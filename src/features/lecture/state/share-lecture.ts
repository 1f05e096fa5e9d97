import type { Lecture } from '../../../core/scenario/lecture.ts'
import { encodeLectureLink } from '../../../core/scenario/lecture.ts'
import { fitsShareUrlLimit } from '../../../core/scenario/link.ts'
import { downloadLecture } from '../../../services/lectures/save-lecture.ts'
import { toAbsoluteUrl } from '../../../services/routing/navigation.ts'
import { lecturePlaybackUrlFragment } from '../../../services/routing/routes.ts'
import { copyTextToClipboard } from '../../../services/sharing/share.ts'
import { showToast } from '../../../services/ui-state/page.ts'

/**
 * Copies a link that contains the lecture without its speaker notes. Offers a file instead if the link is too
 * long.
 */
export async function copyLectureLink(lecture: Lecture): Promise<void> {
  const link = encodeLectureLink(lecture).then((text) => toAbsoluteUrl(lecturePlaybackUrlFragment(text)))
  if (!fitsShareUrlLimit(await link)) {
    showToast(
      'This lecture is too long for a link: it holds large scenarios of your own. Send it as a file.',
      'bad',
      {
        label: 'Save to file',
        run: () => downloadLecture(lecture),
      },
    )
  } else if (await copyTextToClipboard(link))
    showToast('Link copied. Whoever opens it can follow the lecture.')
  else showToast('This browser does not let the page copy. Save the lecture to a file instead.', 'bad')
}
