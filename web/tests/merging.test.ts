import { expect, test } from 'vitest'
import { differences } from '../src/desk/forms/merging'

const MAIN = { community: 'c01', category: '0204' }

test('a merge warns of any report from another community or of another category', () => {
  expect(differences(MAIN, [MAIN, { ...MAIN, community: 'c02' }])).toEqual(['community'])
  expect(differences(MAIN, [{ community: 'c02', category: '0202' }])).toEqual(['community', 'category'])
})

test('a report without a category differs from none', () => {
  expect(differences(MAIN, [{ community: 'c01', category: null }])).toEqual([])
  expect(differences({ community: 'c01', category: null }, [MAIN])).toEqual([])
})
