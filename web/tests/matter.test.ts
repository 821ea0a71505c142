import { expect, test } from 'vitest'
import { findObstacle, suggestProcedure } from '../src/desk/decisions/start/matter'

const matter = (code: string, kind: string, isEverybody: boolean, isHeard = false) => ({
  subject: { code, hearing: kind === 'listed', of_owners: kind === 'owners' },
  isEverybody,
  isHeard,
})

test.each([
  ['small_hearing', matter('animals', 'listed', false)],
  ['hearing', matter('animals', 'listed', true)],
  ['hearing', matter('demolition', 'listed', false)],
  ['assembly', matter('public_facility', 'listed', true, true)],
  ['vote', matter('public_facility', 'listed', false, true)],
  ['vote', matter('rebuilding', 'owners', true)],
  ['consultation', matter('environment', '', false)],
  ['election', matter('election', '', true)],
])('%s is proposed, and is open to the matter', (procedure, given) => {
  expect(suggestProcedure(given)).toBe(procedure)
  expect(findObstacle(suggestProcedure(given), given)).toBeUndefined()
})

test('a listed subject is heard first, and an assembly does not decide for the owners', () => {
  expect(findObstacle('vote', matter('fee', 'listed', true))).toBe('hearingFirst')
  expect(findObstacle('assembly', matter('rebuilding', 'owners', true))).toBe('ownersOnly')
})
