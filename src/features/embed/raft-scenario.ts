// The script that another site includes to get the `<raft-scenario>` element. The element wraps an iframe of
// embed.html, and the two talk through `postMessage`: method calls become commands, and the iframe's messages become
// DOM events. Each of these messages has its type in the field `whitewater`.

/** This script's URL. embed.html is in the same directory. */
const SCRIPT_URL = new URL(
  document.currentScript instanceof HTMLScriptElement ? document.currentScript.src : location.href,
)

/** The attributes that are passed to the iframe as query parameters. */
const OPTIONS = ['theme', 'lang', 'controls', 'logs', 'panel', 'autoplay', 'summary', 'from', 'to']

/** The events with which the iframe reports that loading has succeeded or failed. */
const LOAD_EVENTS = ['ready', 'error']

/** CSS selector for the reveal.js slides that are not currently shown, including nested ones. */
const HIDDEN_SLIDE = ['.slides > section', '.slides > section > section']
  .map((slide) => `.reveal ${slide}:not(.present)`)
  .join()

/**
 * The `<raft-scenario src="https://…/#w1.…">` custom element. Embeds a simulation in any page as a lazily
 * loaded iframe. See docs/embed.md.
 */
class RaftScenario extends HTMLElement {
  static readonly observedAttributes = ['src', ...OPTIONS]
  private frame: HTMLIFrameElement | null = null
  /**
   * Whether the iframe has sent a message. Until then, commands are dropped: the iframe may still be blank, and posting
   * to it would log a warning.
   */
  private hasFrameStarted = false
  /** Numbers the calls of `state`, so that each can recognize its own reply. */
  private lastRequestId = 0

  connectedCallback(): void {
    this.style.display ||= 'block'
    this.mountFrame()
    addEventListener('message', this.onMessage)
  }

  disconnectedCallback(): void {
    removeEventListener('message', this.onMessage)
    this.frame?.remove()
    this.frame = null
  }

  attributeChangedCallback(_name: string, oldValue: string | null, newValue: string | null): void {
    if (this.frame !== null && oldValue !== newValue) this.mountFrame()
  }

  play(): void {
    this.sendCommand('play')
  }

  pause(): void {
    this.sendCommand('pause')
  }

  /** Steps one event forward (1) or backward (-1). */
  step(by: 1 | -1 = 1): void {
    this.sendCommand('step', { by })
  }

  /** Seeks to a simulated time in milliseconds. */
  seek(ms: number): void {
    this.sendCommand('seek', { ms })
  }

  /** Loads another scenario from its share URL. */
  load(src: string): void {
    this.sendCommand('load', { src })
  }

  /** Resolves to the current time, playback status, server states and violations, once loading has ended. */
  state(): Promise<unknown> {
    const id = ++this.lastRequestId
    return new Promise((resolve) => {
      const request = () => this.sendCommand('state', { id })
      const onState = (event: Event) => {
        if (!(event instanceof CustomEvent) || event.detail.id !== id) return
        this.removeEventListener('state', onState)
        for (const type of LOAD_EVENTS) this.removeEventListener(type, request)
        resolve(event.detail)
      }
      this.addEventListener('state', onState)
      // Commands are dropped until the iframe has started, so repeat the request once it has.
      for (const type of LOAD_EVENTS) this.addEventListener(type, request)
      request()
    })
  }

  /** Creates an iframe for the current attributes, replacing any earlier one. */
  private mountFrame(): void {
    const frame = document.createElement('iframe')
    frame.src = this.buildFrameUrl()
    frame.loading = 'lazy'
    frame.allow = 'fullscreen'
    frame.title = this.title || 'A Raft cluster'
    Object.assign(frame.style, { display: 'block', width: '100%', border: '0' })
    if (this.style.height === '') frame.style.aspectRatio = '16 / 9'
    else frame.style.height = '100%'
    this.frame?.remove()
    this.frame = frame
    this.hasFrameStarted = false
    this.append(frame)
  }

  /** Builds the iframe's URL. Takes only the `#…` part of the `src` attribute, so no other site can be loaded. */
  private buildFrameUrl(): string {
    const url = new URL('embed.html', SCRIPT_URL)
    for (const name of OPTIONS) {
      const value = this.getAttribute(name)
      // An attribute whose value is empty or its own name means yes, like `autoplay` on a video.
      if (value !== null) url.searchParams.set(name, value === '' || value === name ? 'yes' : value)
    }
    url.searchParams.set('host', location.origin)
    if (this.closest('.reveal') !== null) url.searchParams.set('slide', 'yes')
    url.hash = /#.*/s.exec(this.getAttribute('src') ?? '')?.[0] ?? ''
    return url.href
  }

  private sendCommand(type: string, payload: Readonly<Record<string, unknown>> = {}): void {
    if (!this.hasFrameStarted) return
    this.frame?.contentWindow?.postMessage({ ...payload, whitewater: type }, SCRIPT_URL.origin)
  }

  /** Sends `slide:start` to the iframe if its slide is already showing, a case that reveal.js does not report. */
  private notifyIfSlideVisible(): void {
    if (this.closest(HIDDEN_SLIDE) === null)
      this.frame?.contentWindow?.postMessage('slide:start', SCRIPT_URL.origin)
  }

  /** Dispatches messages from the iframe as DOM events on this element. */
  private readonly onMessage = ({ source, origin, data }: MessageEvent): void => {
    if (source !== this.frame?.contentWindow || origin !== SCRIPT_URL.origin) return
    this.hasFrameStarted = true
    const { whitewater: type, ...detail } = data ?? {}
    // An iframe on a reveal.js slide sends `listening` once it is able to receive `slide:start`.
    if (type === 'listening') return this.notifyIfSlideVisible()
    if (typeof type === 'string') this.dispatchEvent(new CustomEvent(type, { detail }))
  }
}

// The script may be included more than once.
if (customElements.get('raft-scenario') === undefined) customElements.define('raft-scenario', RaftScenario)
