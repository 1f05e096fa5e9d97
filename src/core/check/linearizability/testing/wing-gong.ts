import { type KeyValueAccess, type StoredKeyValue, UNMATCHABLE_VALUE_SENTINEL } from '../client-operation.ts'

/**
 * A client operation as the linearization search sees it: what it read and wrote, and when it began and
 * ended.
 */
export interface TimedKeyOperation extends KeyValueAccess {
  readonly invoked: number
  /**
   * The position of the response in the history. `Infinity` if there is none; a linearization may then omit
   * the operation.
   */
  readonly answered: number
}

/** A key's value at the start of a search. `undefined` stands for any value that no operation mentions. */
export type InitialKeyValue = StoredKeyValue | undefined

/**
 * Whether a valid order of operations was found. `unknown` means that the search gave up early.
 */
type LinearizationResult<S extends TimedKeyOperation> =
  | { readonly kind: 'yes' | 'unknown'; readonly order: readonly S[]; readonly steps: number }
  | { readonly kind: 'no'; readonly steps: number }

/**
 * Searches for an order of one key's operations that explains every response and respects real-time order.
 * `starts` lists the key's possible initial values.
 *
 * Follows Wing & Gong (1993), "Testing and verifying concurrent objects", with the memoization of Lowe
 * (2017), "Testing for linearizability".
 */
export function findLinearization<S extends TimedKeyOperation>(
  operations: readonly S[],
  starts: readonly InitialKeyValue[],
  maxSteps: number,
): LinearizationResult<S> {
  const search = new WingGongSearch(operations, maxSteps)
  for (const start of starts) {
    const kind = search.run(start)
    if (kind !== 'no') return { kind, order: search.order(), steps: search.steps }
  }
  return { kind: 'no', steps: search.steps }
}

const ANYTHING = -1
const NOTHING = -1
const NO_STATE = -2

/** An entry on the backtracking stack: the chosen operation and the state before it. */
interface Choice {
  readonly operation: number
  readonly state: number
  /**
   * Whether backtracking can skip this choice because no alternative could do better, as for a read of the
   * key's current value.
   */
  readonly forced: boolean
}

class WingGongSearch<S extends TimedKeyOperation> {
  steps = 0
  private readonly operations: readonly S[]
  private readonly maxSteps: number
  private readonly needs: Int32Array
  private readonly sets: Int32Array
  /**
   * The "next" pointers of a linked list of invocations and responses. Node `2i` is the invocation of
   * operation `i`, and the node numbered one higher is its response.
   */
  private readonly next: Int32Array
  private readonly previous: Int32Array
  private readonly end: number
  private readonly positions: Float64Array
  /** The unanswered writes, in invocation order. */
  private readonly open: readonly number[]
  /**
   * For each unanswered write, the index of the previous identical one, or −1. The search uses it to avoid
   * trying identical writes in different orders.
   */
  private readonly previousEquivalent: Int32Array
  private readonly taken: Uint32Array
  private readonly visited = new Map<number, Uint32Array[]>()
  private readonly ids = new Map<InitialKeyValue, number>()
  private hash = 0
  private state = 0
  private remaining = 0
  private readonly chosen: Choice[] = []

  constructor(operations: readonly S[], maxSteps: number) {
    this.operations = operations
    this.maxSteps = maxSteps
    const idOf = (value: InitialKeyValue) => this.idOf(value)
    const need = ({ valueRead }: S) =>
      valueRead === undefined
        ? ANYTHING
        : valueRead === UNMATCHABLE_VALUE_SENTINEL
          ? NO_STATE
          : idOf(valueRead)
    this.needs = Int32Array.from(operations, need)
    this.sets = Int32Array.from(operations, ({ valueWritten }) =>
      valueWritten === undefined ? NOTHING : idOf(valueWritten),
    )
    this.end = 2 * operations.length
    this.positions = Float64Array.from(operations.flatMap(({ invoked, answered }) => [invoked, answered]))
    this.next = new Int32Array(this.end + 1).fill(this.end)
    this.previous = new Int32Array(this.end + 1).fill(this.end)
    this.taken = new Uint32Array((operations.length >> 5) + 2)
    this.previousEquivalent = new Int32Array(operations.length).fill(-1)
    this.open = this.link()
  }

  /** Builds the linked list of answered operations and returns the unanswered writes. */
  private link(): number[] {
    const { operations, end, next, previous } = this
    const all = operations.map((_, i) => i)
    const answered = all.filter((i) => this.at(i).answered !== Infinity)
    this.remaining = answered.length
    const entries = Uint32Array.from(answered.flatMap((i) => [2 * i, 2 * i + 1]))
    entries.sort((a, b) => this.positionOf(a) - this.positionOf(b))
    let last = end
    for (const entry of entries) {
      next[last] = entry
      previous[entry] = last
      last = entry
    }
    next[last] = end
    previous[end] = last
    const open = all.filter((i) => this.at(i).answered === Infinity && this.sets[i] !== NOTHING)
    open.sort((a, b) => this.at(a).invoked - this.at(b).invoked)
    const latest = new Map<string, number>()
    for (const i of open) {
      const effect = `${this.needs[i]} ${this.sets[i]}`
      this.previousEquivalent[i] = latest.get(effect) ?? -1
      latest.set(effect, i)
    }
    return open
  }

  /**
   * Searches for a valid order, given the key's initial value. If none exists, it can be called again with
   * another value.
   */
  run(start: InitialKeyValue): LinearizationResult<S>['kind'] {
    const { end } = this
    this.state = this.idOf(start)
    this.takeReads()
    // Cursors into the candidates: answered operations are tried first, then unanswered ones.
    let entry = this.next[end] as number
    let open = 0
    while (this.remaining > 0) {
      if (this.steps > this.maxSteps) return 'unknown'
      const candidate = entry !== end && (entry & 1) === 0 ? entry >> 1 : this.openAt(open, entry)
      if (candidate === -1) {
        const back = this.backtrack()
        if (back === -1) return 'no'
        const wasOpen = this.at(back).answered === Infinity
        entry = wasOpen ? this.firstResponse() : (this.next[2 * back] as number)
        open = wasOpen ? this.open.indexOf(back) + 1 : 0
      } else if (this.mayTake(candidate) && this.take(candidate, false)) {
        this.takeReads()
        entry = this.next[end] as number
        open = 0
      } else if (this.at(candidate).answered === Infinity) open++
      else entry = this.next[entry] as number
    }
    return 'yes'
  }

  order(): S[] {
    return this.chosen.map(({ operation }) => this.at(operation))
  }

  private idOf(value: InitialKeyValue): number {
    const id = this.ids.get(value) ?? this.ids.size
    this.ids.set(value, id)
    return id
  }

  private at(operation: number): S {
    return this.operations[operation] as S
  }

  private positionOf(entry: number): number {
    return this.positions[entry] as number
  }

  /** Returns the first response in the list. Only operations invoked before it can be linearized next. */
  private firstResponse(): number {
    let entry = this.next[this.end] as number
    while (entry !== this.end && (entry & 1) === 0) entry = this.next[entry] as number
    return entry
  }

  private openAt(position: number, response: number): number {
    const operation = this.open[position]
    if (operation === undefined || response === this.end) return -1
    return this.at(operation).invoked < this.positionOf(response) ? operation : -1
  }

  private has(operation: number): boolean {
    return (((this.taken[operation >> 5] as number) >>> (operation & 31)) & 1) === 1
  }

  private mayTake(operation: number): boolean {
    const needs = this.needs[operation]
    if (needs !== ANYTHING && needs !== this.state) return false
    if (this.at(operation).answered !== Infinity) return true
    if (this.has(operation)) return false
    const equivalent = this.previousEquivalent[operation] as number
    return (equivalent === -1 || this.has(equivalent)) && this.isNeeded(operation)
  }

  /**
   * Whether an unanswered write is worth trying: it must change the key to a value that a possible next
   * operation reads.
   */
  private isNeeded(operation: number): boolean {
    const value = this.sets[operation]
    if (value === this.state) return false
    const last = this.firstResponse()
    for (let entry = this.next[this.end] as number; entry !== last; entry = this.next[entry] as number)
      if (this.needs[entry >> 1] === value) return true
    const before = this.positionOf(last)
    return this.open.some(
      (other) => this.needs[other] === value && !this.has(other) && this.at(other).invoked < before,
    )
  }

  /** Greedily adds to the order all reads that may come next and that returned the key's current value. */
  private takeReads(): void {
    let entry = this.next[this.end] as number
    while (entry !== this.end && (entry & 1) === 0) {
      const operation = entry >> 1
      const isRead = this.sets[operation] === NOTHING
      entry = this.next[entry] as number
      if (isRead && this.needs[operation] === this.state) {
        this.take(operation, true)
        // The next entry was this read's own response, which is now unlinked, so start over.
        if (entry === 2 * operation + 1) entry = this.next[this.end] as number
      }
    }
  }

  /**
   * Appends an operation to the linearization. Returns false, changing nothing, if the result was already
   * explored.
   */
  private take(operation: number, forced: boolean): boolean {
    this.steps++
    const { state } = this
    const sets = this.sets[operation] as number
    this.flip(operation)
    if (sets !== NOTHING) this.state = sets
    if (!forced && !this.isNew()) {
      this.flip(operation)
      this.state = state
      return false
    }
    if (this.at(operation).answered !== Infinity) {
      this.remaining--
      this.unlink(2 * operation)
      this.unlink(2 * operation + 1)
    }
    this.chosen.push({ operation, state, forced })
    return true
  }

  /**
   * Undoes choices until it has undone one that has alternatives. Returns that choice's operation, or −1 if
   * there is none.
   */
  private backtrack(): number {
    for (let choice = this.chosen.pop(); choice !== undefined; choice = this.chosen.pop()) {
      const { operation } = choice
      this.flip(operation)
      this.state = choice.state
      if (this.at(operation).answered !== Infinity) {
        this.remaining++
        this.relink(2 * operation + 1)
        this.relink(2 * operation)
      }
      if (!choice.forced) return operation
    }
    return -1
  }

  private unlink(entry: number): void {
    const next = this.next[entry] as number
    const previous = this.previous[entry] as number
    this.next[previous] = next
    this.previous[next] = previous
  }

  private relink(entry: number): void {
    this.next[this.previous[entry] as number] = entry
    this.previous[this.next[entry] as number] = entry
  }

  private flip(operation: number): void {
    const word = operation >> 5
    this.taken[word] = (this.taken[word] as number) ^ (1 << (operation & 31))
    this.hash ^= mix(operation)
  }

  private isNew(): boolean {
    const { taken, state } = this
    const hash = this.hash ^ mix(-1 - state)
    const key = taken.slice()
    key[key.length - 1] = state
    const known = this.visited.get(hash)
    if (known === undefined) this.visited.set(hash, [key])
    else if (known.some((other) => other.every((word, i) => word === key[i]))) return false
    else known.push(key)
    return true
  }
}

/** Hashes a small integer to 32 bits. */
function mix(n: number): number {
  let h = Math.imul(n ^ 0x9e3779b9, 0x85ebca6b)
  h ^= h >>> 15
  h = Math.imul(h, 0xc2b2ae35)
  return h ^ (h >>> 13)
}
