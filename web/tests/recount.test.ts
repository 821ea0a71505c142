import { beforeEach, expect, test, vi } from 'vitest'
import '../src/decisions/recount/counter'
import { navigate } from '../src/router/router'
import { fill, find, openApp, press, says } from './app'
import { chooseFiles } from './controls'
import { askPython } from './python'

interface Bundle {
  vote: { id: string }
  ballots: { choice: ('yes' | 'no' | 'abstain')[] }[]
}
const { secret, digest, receipt, election, byBox, withSubtotal, withDestroyed } = askPython<
  Record<'secret' | 'election' | 'byBox' | 'withSubtotal' | 'withDestroyed', Bundle> &
    Record<'digest' | 'receipt', string>
>('bundles')
const PUBLISHED = { [`/votes/${secret.vote.id}/bundle`]: secret }
const ADOPTED = '结果一致：表决通过'

/** The worker's code runs in the test's own thread. */
const worker = {
  onmessage: (_: { data: unknown }) => {},
  postMessage: (data: unknown) => dispatchEvent(new MessageEvent('message', { data })),
}
beforeEach(() => {
  vi.stubGlobal('Worker', function () {
    return worker
  })
  vi.stubGlobal('postMessage', (data: unknown) => worker.onmessage({ data }))
})

async function choose(bundle: object) {
  await openApp('/recount', null)
  const input = await find('[type=file]')
  await chooseFiles(input, new File([JSON.stringify(bundle)], 'bundle.json'))
}

test('an election names who had the votes, and leads to who took office', async () => {
  await choose(election)
  await find('h1', '得票达到当选要求')
  await find(`a[href="/public/votes/${election.vote.id}"]`, '查看结果公告')
})

test('an election is shown by post and by box, and says that only sums were checked', async () => {
  await choose(byBox)
  await find('h1', '合计一致：应选3人，2人得票达到当选要求')
  await says('核对的是合计数，不是票箱里的纸质选票')
  const rows = [...(await find('tbody', '委员（应选2人）')).children].map(row => row.textContent)
  expect(rows.find(row => row.includes('张伟'))).toContain('票数达到当选要求')
  expect(rows.find(row => row.includes('王芳（另选他人）'))).toContain('已当选更高职务')
  expect((await find('summary', '东门投票站：60张')).parentElement!.textContent).toMatch(/发出\s*61/)
})

test('a voter finds what her receipt counts for, and that the notice board differs', async () => {
  await choose(secret)
  await fill('#receipt', receipt)
  await fill('#digest', 'ab'.repeat(32))
  await press('再核对')
  await find('h1', '对不上：公示栏')
  const choice = { yes: '同意', no: '不同意', abstain: '弃权' }[secret.ballots[0]!.choice[0]!]
  expect((await find('li', '您的回执')).textContent).toContain(`计入了结果：${choice}`)
})

test.each([
  ['已并入票箱小计', withSubtotal],
  ['全部销毁，没有拆看。算数的是您的纸质选票', withDestroyed],
])('a voter reads why a receipt cannot be looked up: %s', async (why, bundle) => {
  await choose(bundle)
  await fill('#receipt', 'ab'.repeat(32))
  await press('再核对')
  await find('li', why)
  await find('h1', '合计一致：表决通过')
})

test('a file that is no bundle is named as such', async () => {
  await choose({ format: 'other' })
  await find('[role=alert]', '这个文件读不出来：这不是表决的公示包。')
})

test('the code of a poster compares the result with its digest', async () => {
  await openApp(`/recount/${secret.vote.id}#${'0'.repeat(64)}`, null, PUBLISHED)
  await says('和公示栏不同：公示码')
  navigate(`/recount/${secret.vote.id}#${digest}`)
  await says('和公示栏上的一致')
})

test('the address of a vote is enough, and one without a bundle says so', async () => {
  await openApp(`/recount/${secret.vote.id}`, null, PUBLISHED)
  await find('h1', ADOPTED)
  await press('换一份')
  await fill('#address', '/votes/00000000-0000-4000-8000-000000000000/bundle')
  await press('取得并计算')
  await find('[role=alert]', '没有取得这次表决的公示包')
})

test('the message that a result is published leads to its recount', async () => {
  const message = { message_id: '1', vote_id: secret.vote.id, template: 'vote.result_published', read: true }
  const items = [{ ...message, text_zh: '正在公示结果。', at: '2026-03-15T00:00:00Z' }]
  await openApp('/messages', 'resident', { ...PUBLISHED, '/messages': { items, unread: 0 } })
  await press('正在公示结果。')
  await find('h1', ADOPTED)
})
