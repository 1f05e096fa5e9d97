/** A drag shorter than this is a click. */
const STILL = 4

/** Where the matrix is scrolled to, in CSS pixels. */
export interface Scroll {
  readonly left: number
  readonly furthest: number
  /** The view follows new entries. */
  readonly isAtHead: boolean
  to(left: number): void
}

/** Scrolls the matrix sideways by wheel and drag. */
export class ScrollGestures {
  private readonly view: HTMLElement
  private readonly scroll: () => Scroll
  private drag: { readonly x: number; readonly left: number; moved: boolean } | null = null
  private justDragged = false

  constructor(view: HTMLElement, scroll: () => Scroll) {
    this.view = view
    this.scroll = scroll
  }

  listen(): () => void {
    const { view } = this
    const stop = new AbortController()
    const { signal } = stop
    const first = { capture: true, signal }
    view.addEventListener('wheel', this.wheel, { passive: false, signal })
    view.addEventListener('pointerdown', this.press, first)
    view.addEventListener('pointermove', this.pull, first)
    view.addEventListener('pointerup', this.release, first)
    view.addEventListener('pointercancel', this.release, first)
    view.addEventListener('click', this.clicked, first)
    return () => stop.abort()
  }

  private readonly wheel = (event: WheelEvent) => {
    const { left, furthest, to } = this.scroll()
    if (event.ctrlKey || furthest <= 0) return
    const by = Math.abs(event.deltaX) >= Math.abs(event.deltaY) ? event.deltaX : event.deltaY
    event.preventDefault()
    to(left + by)
  }

  /** A mouse drags the matrix as a finger does. */
  private readonly press = (event: PointerEvent) => {
    this.justDragged = false
    if (event.button !== 0) return
    this.drag = { x: event.clientX, left: this.scroll().left, moved: false }
  }

  private readonly pull = (event: PointerEvent) => {
    const { drag, view } = this
    if (drag === null) return
    const by = event.clientX - drag.x
    if (!drag.moved && Math.abs(by) < STILL) return
    if (!drag.moved) view.setPointerCapture(event.pointerId)
    drag.moved = true
    this.scroll().to(drag.left - by)
  }

  private readonly release = () => {
    this.justDragged = this.drag?.moved === true
    this.drag = null
  }

  /** The end of a drag is no click. */
  private readonly clicked = (event: MouseEvent) => {
    if (this.justDragged) event.stopPropagation()
    this.justDragged = false
  }
}
