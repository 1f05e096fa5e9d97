import { useSyncExternalStore } from 'react'
import type { WorkerPort } from '../../engine/client/workers/worker-port.ts'
import type { PainterMessage, Painting, PaintingClass } from './painting.ts'

type PainterPort = WorkerPort<PainterMessage, never>

/** A painting of a canvas, wherever it is painted. */
export interface Opened<Order> {
  take(order: Order, transfer?: Transferable[]): void
  close(): void
}

let make: (() => PainterPort) | null = null
let port: PainterPort | null = null
let lastId = 0
/** Rises when canvases have to be made anew: those lent to a worker that has failed are lost. */
let generation = 0
const listeners = new Set<() => void>()

/** Lets canvases be painted in a worker, which starts when the first is opened. */
export function paintElsewhere(start: () => PainterPort): void {
  if ('transferControlToOffscreen' in HTMLCanvasElement.prototype) make = start
}

/** Opens a painting on a canvas that has no context yet. Without a worker, it paints on the main thread. */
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

/** What is to be sent when the present piece of work is done, and what goes over with it. */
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

/** Another number when canvases have to be made anew. */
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
