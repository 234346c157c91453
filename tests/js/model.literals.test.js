// Tests the recognition of text that must not be translated.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isLiteral, splitAtLiterals } from '../../static/js/model/text/literals.js'

test('names, commands and identifiers are literals, and ordinary words are not', () => {
  const literals = [
    'N-1',
    'C-12',
    'x = 1',
    'x=-1',
    'name = bob',
    'get x',
    'set total 2',
    'AppendEntries',
    'commitIndex',
  ]
  const words = ['Leader', 'Request', 'get a majority', 'N-1 crashes', 'term 2', '']
  assert.deepEqual(
    [...literals, ...words].filter(text => isLiteral([text])),
    literals,
  )
})

test('a sentence is split at its literals', () => {
  const parts = ['', 'N-1', ' must get a majority for ', 'x = 1', ' before it advances ', 'commitIndex', '.']
  assert.deepEqual(splitAtLiterals(parts.join('')), parts)
})
