import { describe, expect, test } from 'vitest'
import { parseEmbedOptions } from './options.ts'

describe('parseEmbedOptions', () => {
  test('returns the defaults for an empty query', () => {
    expect(parseEmbedOptions('')).toEqual({
      theme: null,
      hasControls: true,
      hasLogs: true,
      panel: null,
      autoplay: false,
      from: null,
      to: null,
      host: null,
      isOnSlide: false,
    })
  })

  test('reads every option', () => {
    const query =
      '?theme=dark&controls=no&logs=no&panel=state-machines&autoplay=yes&from=100&to=250.5&host=https://example.org&slide=yes'
    expect(parseEmbedOptions(query)).toEqual({
      theme: 'dark',
      hasControls: false,
      hasLogs: false,
      panel: 'state-machines',
      autoplay: true,
      from: 100,
      to: 250.5,
      host: 'https://example.org',
      isOnSlide: true,
    })
  })

  test.each(['?from=-1&to=x', '?from=&to=', '?from=1e99&to=Infinity', '?from=20&to=10', '?theme=pink'])(
    'ignores invalid values: %s',
    (query) => {
      const { theme, to } = parseEmbedOptions(query)
      expect({ theme, to }).toEqual({ theme: null, to: null })
    },
  )
})
