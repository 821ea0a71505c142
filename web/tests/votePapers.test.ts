/** What the notices, papers and reports of a vote with ballot boxes say, and the steps that nobody can take back. */
import { expect, test, vi } from 'vitest'
import type { Component } from 'vue'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import BallotPaper from '../src/decisions/boxes/prints/BallotPaper.vue'
import ResultReport from '../src/decisions/boxes/prints/ResultReport.vue'
import TallySheet from '../src/decisions/boxes/prints/TallySheet.vue'
import Prints from '../src/desk/decisions/vote/Prints.vue'
import Candidates from '../src/elections/round/Candidates.vue'
import NoticePrint from '../src/elections/round/NoticePrint.vue'
import TakeOfficeForm from '../src/elections/TakeOfficeForm.vue'
import { openAs } from './pages'
import { waitUntil } from './waiting'

const question = {
  ...{ ...voteView, vote_id: 'v', followed_by: null, run_off_of: null, elected: null, candidates: [], posts: [] },
  ...{ polls_open_at: voteView.opens_at, online_until: null },
}
const candidates = ['王芳', '李强'].map((name, index) => ({ code: `c${index}`, name }))
const election = { ...question, election_id: 'e', options: ['c0', 'c1'], candidates }
const box = { number: 1, name: '社区活动室', kind: 'polling_place', places: [] }
const boxes = { items: [box], subtotals: [], recounts: [{ box: 1, at: voteView.closes_at, reason: '两叠选票放反了' }] }

async function print(component: Component, props: object, label: string): Promise<string> {
  window.print = () => {}
  const answers = { '/votes/v/boxes': boxes, '/votes/v/bundle/notice': { digest: 'abcd' } }
  await openAs('committee', component, props, answers).press(label)
  return (await waitUntil(() => document.querySelector('.print-out'))).textContent
}

test('the notice of a question names its polling place, and invites nobody to vote by phone', async () => {
  const notice = await print(Prints, { vote: question }, '打印公告')
  expect(notice).toMatch(/现场投票.*社区活动室/s)
  expect(notice).not.toMatch(/手机|网上/)
})

test.each([
  ['选票', BallotPaper, {}, /幼儿园\?.*同意.*不同意.*弃权/s],
  ['计票单', TallySheet, { desk: boxes, box }, /社区活动室.*同意.*不同意.*弃权/s],
  ['结果报告单', ResultReport, {}, /表决结果报告单.*表决通过.*两叠选票放反了/s],
])('the %s of a question is printed in its own words', async (name, sheet, props, words) => {
  expect(await print(sheet, { vote: question, ...props }, `打印${name}`)).toMatch(words)
})

test('a corrected notice of an election gives the latest reason', async () => {
  const corrections = ['改期', '增加网上投票'].map(reason => ({ reason, notice: {} }))
  const round = { vote: { ...election, corrections }, boxes: [box] }
  expect(await print(NoticePrint, { round }, '打印公告')).toContain('本公告已更正：增加网上投票')
})

test('a candidate withdraws only after a confirmation', async () => {
  vi.stubGlobal('confirm', (text: string) => text.includes('李强'))
  const { page, posts } = openAs('committee', Candidates, { vote: election, actions: [{ step: 'withdraw_candidate' }] })
  for (const button of page.querySelectorAll('button')) button.click()
  await posts(['/votes/v/candidates/withdrawals', { candidate: 'c1' }])
})

test('after the opening, a chair is offered the withdrawal of the dead candidate alone', () => {
  const actions = [{ step: 'withdraw_candidate', only: ['c1'] }]
  const { page } = openAs('resident', Candidates, { vote: election, actions })
  expect([...page.querySelectorAll('button')].map(button => button.closest('li')!.textContent)).toEqual([
    expect.stringContaining('李强'),
  ])
})

test('a committee that holds no run-off confirms that seats stay empty', async () => {
  vi.stubGlobal('confirm', () => true)
  const { tick, press, posts } = openAs('resident', TakeOfficeForm, { electionId: 'e', leavesSeatsEmpty: true })
  await tick('空缺的名额留待以后补选')
  await press('登记就职')
  await posts(['/elections/e/office', { confirmed: true }])
})
