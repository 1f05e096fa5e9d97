import { useSyncExternalStore } from 'react'
import type { WorkerPort } from '../../engine/client/workers/worker-port.ts'
import type { PainterMessage, Painting, PaintingClass } from './painting.ts'

type PainterPort = WorkerPort<PainterMessage, never>

/** Sends commands to a canvas renderer, which may run in the render worker or on the main thread. */
export interface Opened<Order> {
  take(order: Order, transfer?: Transferable[]): void
  close(): void
}

let make: (() => PainterPort) | null = null
let port: PainterPort | null = null
let lastId = 0
/** Incremented when the worker fails, because the canvases transferred to it are lost. */
let generation = 0
const listeners = new Set<() => void>()

/**
 * Makes canvases render in a worker if the browser supports OffscreenCanvas. `start` is called when the first
 * renderer is attached.
 */
export function paintElsewhere(start: () => PainterPort): void {
  if ('transferControlToOffscreen' in HTMLCanvasElement.prototype) make = start
}

/**
 * Attaches a new renderer to a canvas, which must not have a context yet. Uses the render worker if there is
 * one, or else the main thread.
 */
export function openPainting<Order>(type: PaintingClass<Order>, canvas: HTMLCanvasElement): Opened<Order> {
  if (painterAtWork() === null) return paintedHere(new type(canvas))
  const id = ++lastId
  const surface = canvas.transferControlToOffscreen()
  post({ kind: 'open', id, what: type.kind, surface }, [surface])
  return {
    take: (order, transfer = []) => post({ kind: 'order', id, order }, transfer),
    close: () => post({ kind: 'close', id }, []),
  }
}

/** Messages and transferables to send as one batch in the next microtask. */
let outgoing: PainterMessage[] = []
let transferred: Transferable[] = []

function post(message: PainterMessage, transfer: readonly Transferable[]): void {
  if (outgoing.length === 0) queueMicrotask(send)
  outgoing.push(message)
  transferred.push(...transfer)
}

function send(): void {
  port?.postMessage({ kind: 'all', messages: outgoing }, transferred)
  outgoing = []
  transferred = []
}

/**
 * Returns a counter that increases when the render worker fails. Components must then recreate their canvas
 * elements.
 */
export const usePainterGeneration = (): number =>
  useSyncExternalStore(subscribe, currentGeneration, currentGeneration)

const currentGeneration = (): number => generation

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

function painterAtWork(): PainterPort | null {
  if (port !== null || make === null) return port
  const started = make()
  port = started
  started.onerror = () => {
    started.terminate()
    make = null
    port = null
    generation++
    for (const listener of listeners) listener()
  }
  return port
}

function paintedHere<Order>(painting: Painting<Order>): Opened<Order> {
  return {
    take: (order) => {
      painting.take(order)
      painting.paint()
    },
    close: () => undefined,
  }
}
