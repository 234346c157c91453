// Tests the catalog search.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { searchCatalog } from '../../static/js/catalog/catalog-groups.js'

/** @param {string} title @param {...string} happens @returns {any} */
const card = (title, ...happens) => ({
  name: title.toLowerCase(),
  title,
  description: '',
  sections: [],
  eventNames: happens,
})

const CARDS = [
  card('Split vote', 'vote-granted', 'already-voted'),
  card('Log repair', 'vote-granted', 'prev-missing', 'crash'),
  card('Who may win', 'vote-log-behind'),
]

/** @param {string} query */
const titlesMatching = query => searchCatalog(CARDS, query).map(({ title }) => title)

test('search matches the events that occur in a scenario', () => {
  assert.deepEqual(
    titlesMatching('a vote rejected'),
    ['Split vote', 'Who may win'],
    'a granted vote and a rejected entry should not match "vote rejected"',
  )
  assert.deepEqual(titlesMatching('rejects votes'), ['Split vote', 'Who may win'])
  assert.deepEqual(titlesMatching('a node crashes'), ['Log repair'])
})

test('an event that most runs have matches only if nothing else does', () => {
  const cards = ['A client repeats a request', 'Failover', 'Log repair'].map(title => card(title, 'client-request'))
  assert.deepEqual(searchCatalog(cards, 'client request'), [cards[0]])
  assert.deepEqual(searchCatalog(cards.slice(1), 'client request'), cards.slice(1))
})

test('search falls back to matching words anywhere in a scenario', () => {
  assert.deepEqual(titlesMatching('vote crash'), ['Log repair'])
  assert.deepEqual(titlesMatching('win crash'), [])
  assert.equal(titlesMatching('').length, CARDS.length)
})
