import { expect, test } from 'vitest'
import { findLargestCluster } from '../src/desk/triage/clusters'
import { rankMergeTargets } from '../src/steps/merging'

const NOW = Date.parse('2026-03-05T09:00:00Z')
const likely = (category: string, share: number) => ({ suggestions: [{ category, lead: 'GSS', share }] })
const REPORT = { category: null, community: 'c02', reported_at: '2026-03-05T08:00:00Z', ...likely('0301', 0.8) }
const four = Array.from({ length: 4 }, () => REPORT)

test('five reports of one community and category are a crowd', () => {
  const crowd = findLargestCluster([{ ...REPORT, ...likely('0202', 0.9) }, ...four, REPORT], NOW)
  expect([crowd?.community, crowd?.category, crowd?.reports.length]).toEqual(['c02', '0301', 5])
})

test.each([{ community: 'c01' }, { confidential: true }, { reported_at: '2026-03-04T08:00:00Z' }, likely('0301', 0.1)])(
  'a fifth with %j makes none',
  other => expect(findLargestCluster([...four, { ...REPORT, ...other }], NOW)).toBeUndefined(),
)

test('a classified case in other words is offered before the new reports', () => {
  const found = [
    { case_id: 'new', step: 1 },
    { case_id: 'classified', step: 3 },
    { case_id: 'new, in other words', step: 1, related: true },
    { case_id: 'in other words', step: 3, related: true },
  ].map(each => ({ ...each, reported_at: REPORT.reported_at }))
  expect(rankMergeTargets(found, '').map(each => each.case_id)).toEqual(['classified', 'in other words', 'new'])
})
