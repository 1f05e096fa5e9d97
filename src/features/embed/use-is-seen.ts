import { useEffect, useState } from 'react'
import { connectToHostPage } from './host.ts'
import type { EmbedOptions } from './options.ts'

/** Whether the iframe is in the viewport and, in a reveal.js deck, on the current slide. */
export function useIsVisible(options: EmbedOptions): boolean {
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
    if (options.isOnSlide) connectToHostPage(options.host)?.post('listening')
    return () => {
      observer.disconnect()
      removeEventListener('message', onMessage)
    }
  }, [options])
  return isInView && isSlideShown
}
