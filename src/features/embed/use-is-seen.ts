import { useEffect, useState } from 'react'
import { hostAt } from './host.ts'
import type { EmbedOptions } from './options.ts'

/** Whether the iframe is in the viewport and, in a reveal.js deck, on the current slide. */
export function useIsSeen(options: EmbedOptions): boolean {
  const [isInView, setInView] = useState(false)
  const [isSlideShown, setSlideShown] = useState(!options.isOnSlide)
  useEffect(() => {
    const observer = new IntersectionObserver(([entry]) => setInView(entry?.isIntersecting === true))
    observer.observe(document.documentElement)
    const onMessage = ({ source, data }: MessageEvent<unknown>) => {
      if (source === window.parent && (data === 'slide:start' || data === 'slide:stop'))
        setSlideShown(data === 'slide:start')
    }
    addEventListener('message', onMessage)
    if (options.isOnSlide) hostAt(options.host)?.tell('listening')
    return () => {
      observer.disconnect()
      removeEventListener('message', onMessage)
    }
  }, [options])
  return isInView && isSlideShown
}
