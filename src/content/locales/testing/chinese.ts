import { vi } from 'vitest'
import { messages } from '../zh-CN.po'

/**
 * Evaluates fresh copies of the modules that `load` imports, with the Chinese catalog active. Modules that are
 * imported before or afterward stay in English.
 */
export async function importInChinese<Modules>(load: () => Promise<Modules>): Promise<Modules> {
  vi.resetModules()
  try {
    const { activateCatalog } = await import('#core/i18n/translate.ts')
    activateCatalog({ locale: 'zh-CN', messages })
    return await load()
  } finally {
    vi.resetModules()
  }
}
