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
      opensSummary: null,
      from: null,
      to: null,
      host: null,
      isOnSlide: false,
      problems: [],
    })
  })

  test('an unknown panel is reported, and the rest still holds', () => {
    expect(parseEmbedOptions('?panel=state-machines&controls=no')).toMatchObject({
      panel: null,
      hasLogs: true,
      hasControls: false,
      problems: [expect.stringContaining('state-machines')],
    })
  })

  test('reads every option', () => {
    const query =
      '?theme=dark&controls=no&logs=no&panel=variables&autoplay=yes&summary=no&from=100&to=250.5&host=https://example.org&slide=yes'
    expect(parseEmbedOptions(query)).toEqual({
      theme: 'dark',
      hasControls: false,
      hasLogs: false,
      panel: 'variables',
      autoplay: true,
      opensSummary: false,
      from: 100,
      to: 250.5,
      host: 'https://example.org',
      isOnSlide: true,
      problems: [],
    })
  })

  test.for([
    'from=-1',
    'from=',
    'from=1e99',
    'to=x',
    'to=Infinity',
    'to=0',
    'theme=pink',
    'controls=false',
    'logs=0',
    'autoplay=true',
    'panel=rules',
    'host=https://example.org/slides',
  ])('ignores and reports %s', (option) => {
    const [name = ''] = option.split('=')
    expect(parseEmbedOptions(`?${option}`)).toEqual({
      ...parseEmbedOptions(''),
      problems: [expect.stringContaining(` ${name} `)],
    })
  })

  test('ignores and reports an end that is before the start', () => {
    expect(parseEmbedOptions('?from=20&to=10')).toMatchObject({ from: 20, to: null, problems: { length: 1 } })
  })

  test('does not report parameters that are not its own', () => {
    expect(parseEmbedOptions('?lang=zh-CN&utm_source=chat').problems).toEqual([])
  })
})
