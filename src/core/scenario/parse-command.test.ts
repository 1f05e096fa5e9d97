import { describe, expect, it } from 'vitest'
import { formatClientCommand } from '../raft/model/format-command.ts'
import { parseClientCommand } from './parse-command.ts'
import { DEFAULT_SCENARIO } from './scenario.ts'
import { validateScenario } from './validate.ts'

describe('parseClientCommand', () => {
  it.each([
    ['put x 3', 'put x 3'],
    ['  PUT   x  3 ', 'put x 3'],
    ['set x 3', 'put x 3'],
    ['get x', 'get x'],
    ['delete x', 'delete x'],
    ['del x', 'delete x'],
    ['cas x 3 5', 'cas x 3 5'],
    ['increment x', 'increment x'],
    ['put x = 3', 'put x 3'],
    ['put x=3', 'put x 3'],
    ['set x =3', 'put x 3'],
    ['put n ３', 'put n ３'],
    ['x=3', 'put x 3'],
    ['x = 3', 'put x 3'],
    ['x<-3', 'put x 3'],
    ['x <- 3', 'put x 3'],
    ['x←3', 'put x 3'],
    ['x:=3', 'put x 3'],
    ['x＝3', 'put x 3'],
    ['x=-3', 'put x -3'],
    ['get=3', 'put get 3'],
    ['put größe 3,5', 'put größe 3,5'],
    ['put 0123456789abcdef **', 'put 0123456789abcdef **'],
    ['put 😀😀😀😀😀😀😀😀 1', 'put 😀😀😀😀😀😀😀😀 1'],
    ['put कुंजी ❤️', 'put कुंजी ❤️'],
    ['put می‌خواهم 👩‍👩‍👧', 'put می‌خواهم 👩‍👩‍👧'],
  ])('parses %s', (text, expected) => {
    const parsed = parseClientCommand(text)
    expect(parsed.ok && formatClientCommand(parsed.command)).toBe(expected)
  })

  it.each([
    ['', 'Type a command, for example put x 3.'],
    ['   ', 'Type a command, for example put x 3.'],
    ['push x', 'There is no command “push”. Try put x 3, get x, delete x or cas x 3 5.'],
    ['=3', 'put needs a key and a value: put x 3.'],
    ['x=', 'put needs a key and a value: put x 3.'],
    ['x = hello world', 'Keys and values cannot contain spaces.'],
    ['put x = "hello wonderful world"', 'Keys and values cannot contain spaces.'],
    ['my key = 3', 'Keys and values cannot contain spaces.'],
    ['x += 1', 'Commands cannot calculate or compare. Set a key to a value, as in x=3.'],
    ['x = x + 1', 'Commands cannot calculate or compare. Set a key to a value, as in x=3.'],
    ['x=1 y=2', '“1 y=2” is not a plain key or value. Send one command at a time, such as put x 3 or x=3.'],
    ['put x a=b', '“a=b” is not a plain key or value. Send one command at a time, such as put x 3 or x=3.'],
    ['put x', 'put needs a key and a value: put x 3.'],
    ['put x 3 4', 'put needs a key and a value: put x 3. Keys and values cannot contain spaces.'],
    ['get', 'get needs one key: get x.'],
    ['delete', 'delete needs one key: delete x.'],
    ['cas x 3', 'cas needs a key, the expected value and the new value: cas x 3 5.'],
    ['put 0123456789abcdefg 1', '“0123456789abcdefg” has more than 16 characters.'],
    ['x=0123456789abcdefg', '“0123456789abcdefg” has more than 16 characters.'],
    ['put a\u0007b 1', '“a�b” contains an invisible character.'],
    ['put a\u200bb 1', '“a�b” contains an invisible character.'],
    ['get a\u202eb', '“a�b” contains an invisible character.'],
    ['get \u3164', '“�” contains an invisible character.'],
  ])('rejects %j with an error message', (text, sentence) => {
    expect(parseClientCommand(text)).toEqual({ ok: false, sentence })
  })
})

it.each([
  'x==3',
  'x+=1',
  'x!=3',
  'x<=3',
  'x=x+1',
  'x=1,y=2',
  'x=3;',
  'put x=3 y=4',
  'put x, 3',
  'get x=3',
  'put "a b"',
])('%s is not mistaken for a command with an odd key or value', (text) => {
  expect(parseClientCommand(text).ok).toBe(false)
})

it('an oversized command is rejected by its length, before it is parsed', () => {
  expect(parseClientCommand(`${'<-'.repeat(100_000)} a b`)).toEqual({
    ok: false,
    sentence: expect.stringMatching(/^This command is too long/),
  })
})

it.each([`put ${'😀'.repeat(16)} ${'𝒳'.repeat(16)}`, 'put ❤️ 👩‍👩‍👧', 'put कुंजी می‌خواهم'])(
  'an accepted command also passes scenario validation: %s',
  (text) => {
    const parsed = parseClientCommand(text)
    if (!parsed.ok) throw new Error(parsed.sentence)
    const script = [{ at: 0, skip: 0, act: { kind: 'Command', server: null, command: parsed.command } }]
    expect(validateScenario({ ...DEFAULT_SCENARIO, script })).toMatchObject({ ok: true })
  },
)
