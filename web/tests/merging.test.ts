import { expect, test } from 'vitest'
import type { SimilarCase } from '../src/api/types'
import { classifiedFirst, unmergeableDangers, differences, suggestMainCase, similarToAll } from '../src/steps/merging'

const MAIN = { community: 'c01', category: '0204' }

test('a merge warns of any report from another community or of another category', () => {
  expect(differences(MAIN, [MAIN, { ...MAIN, community: 'c02' }])).toEqual(['community'])
  expect(differences(MAIN, [{ community: 'c02', category: '0202' }])).toEqual(['community', 'category'])
})

test('a merge warns of a report whose recording nobody has written down', () => {
  expect(differences(MAIN, [{ ...MAIN, excerpt: '' }])).toEqual(['wordless'])
  expect(differences(MAIN, [{ ...MAIN, text: '' }])).toEqual(['wordless'])
  expect(differences({ ...MAIN, excerpt: '' }, [{ ...MAIN, excerpt: '二单元的灯不亮' }])).toEqual([])
})

test('a report without a category differs from none', () => {
  expect(differences(MAIN, [{ community: 'c01', category: null }])).toEqual([])
  expect(differences({ community: 'c01', category: null }, [MAIN])).toEqual([])
})

test('the case that a department has is offered before the new reports of its matter', () => {
  const cases = [
    { case_id: 'own', step: 1, reported_at: '2026-03-02T01:00:00Z' },
    { case_id: 'later', step: 1, reported_at: '2026-03-02T01:02:00Z' },
    { case_id: 'earlier', step: 1, reported_at: '2026-03-02T01:01:00Z' },
    { case_id: 'dispatched', step: 3, reported_at: '2026-03-02T01:03:00Z' },
  ]
  expect(classifiedFirst(cases, 'own').map(each => each.case_id)).toEqual(['dispatched', 'earlier', 'later'])
})

test('a selection is offered the cases outside it, the one that most of it resembles first', () => {
  const like = (id: string, ...others: string[]) => ({
    case_id: id,
    similar: others.map(each => ({ case_id: each }) as SimilarCase),
  })
  const found = similarToAll([like('a', 'b', 'other', 'main'), like('b', 'a', 'main')])
  expect(found.map(each => each.case_id)).toEqual(['main', 'other'])
  expect(similarToAll([like('a', 'other'), like('b'), like('c')])).toEqual([])
})

test('a danger is left out of a merge unless the main case is a danger that nobody has answered', () => {
  const reports = [{ danger: false }, { danger: true }]
  const mains = [{ danger: false, step: 3 }, { danger: true, step: 3 }, { danger: true, step: 4 }, undefined]
  expect(mains.map(main => unmergeableDangers(main, reports).length)).toEqual([1, 0, 1, 1])
})

test('a merge warns if only one side is confidential', () => {
  const secret = { ...MAIN, confidential: true }
  expect(differences(secret, [MAIN])).toEqual(['confidential'])
  expect(differences(MAIN, [secret])).toEqual(['confidential'])
  expect(differences(secret, [secret])).toEqual([])
})

test('the main case is the oldest that the crowd resembles, not an older report of something else', () => {
  const mainOf = (similar: number[][]) =>
    suggestMainCase(
      similar.map((ids, at) => ({
        case_id: `${at}`,
        reported_at: `2026-03-02T0${at}:00:00Z`,
        similar: ids.map(id => ({ case_id: `${id}` }) as SimilarCase),
      })),
    )?.case_id
  expect(mainOf([[], [2], [1], [2]])).toBe('1')
  expect(mainOf([[1], [2], [1]])).toBe('1')
  expect(mainOf([[1], [0], [3], [2], [2]])).toBe('2')
  expect(mainOf([[], [9], [9]])).toBe('1')
  expect(mainOf([[], []])).toBe('0')
})
