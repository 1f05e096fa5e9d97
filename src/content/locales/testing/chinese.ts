import { vi } from 'vitest'
import { messages, untranslatedKeys } from '../zh-CN.po'

/**
 * A message may stay untranslated, so it gets a stand-in that says so in Chinese, after its subject if it has one.
 * Any English that a test then finds was not passed through `t`.
 */
const standIns = Object.fromEntries(
  untranslatedKeys.map((key, i) => [key, `${/^\{\w+\}/.exec(key)?.[0] ?? '消息'} ${i} 未翻译。`]),
)

/**
 * Evaluates fresh copies of the modules that `load` imports, with the Chinese catalog active. Modules that are
 * imported before or afterward stay in English.
 */
export async function importInChinese<Modules>(load: () => Promise<Modules>): Promise<Modules> {
  vi.resetModules()
  try {
    const { activateCatalog } = await import('#core/i18n/translate.ts')
    activateCatalog({ locale: 'zh-CN', messages: { ...standIns, ...messages } })
    return await load()
  } finally {
    vi.resetModules()
  }
}
