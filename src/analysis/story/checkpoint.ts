/**
 * Remembers the contents of all objects, arrays, maps and sets that `root` leads to, and returns a function that puts
 * them back. Unlike a copy, this keeps their identities, so whatever else refers to them stays valid.
 * @param isConstant Whether an object, and all that it leads to, can be left out.
 */
export function checkpoint(root: object, isConstant: (value: object) => boolean): () => void {
  const restorers = new Map<object, () => void>()
  const save = (value: unknown): void => {
    if (typeof value !== 'object' || value === null || restorers.has(value) || isConstant(value)) return
    restorers.set(value, saveContents(value))
    for (const part of value instanceof Map || value instanceof Set ? value.values() : Object.values(value))
      save(part)
  }
  save(root)
  return () => {
    for (const restore of restorers.values()) restore()
  }
}

/** Like `checkpoint`, for one object without those that it leads to. */
export function saveContents(target: object): () => void {
  if (target instanceof Map || target instanceof Set) {
    const entries = [...target.entries()]
    return () => {
      target.clear()
      for (const [key, value] of entries) target instanceof Map ? target.set(key, value) : target.add(key)
    }
  }
  if (Array.isArray(target)) {
    const items = [...target]
    return () => {
      target.length = 0
      for (const item of items) target.push(item)
    }
  }
  const fields = { ...target }
  return () => {
    for (const key in target) if (!(key in fields)) Reflect.deleteProperty(target, key)
    Object.assign(target, fields)
  }
}
