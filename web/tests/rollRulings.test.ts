import { expect, test } from 'vitest'
import MemberInvitation from '../src/elections/MemberInvitation.vue'
import RollRulings from '../src/elections/RollRulings.vue'
import { within } from './controls'
import { openAs } from './pages'
import { waitFor } from './waiting'

const RULINGS = '/elections/e/rulings'
const ruling = {
  ruling_id: 'u',
  person_id: 'p',
  name: '李晓明',
  ground: 'community_worker',
  reason: '已查验劳动合同',
  working_since: '2025-09-01',
  made_by: '赵主任',
  made_at: '2026-03-01T02:00:00Z',
  revoked_at: null,
}
const elector = { person_id: 'q', name: '张伟', home_zh: '1号楼101', born_in: 1970 }

function showRulings(canRule = true) {
  return openAs(
    'committee',
    RollRulings,
    { electionId: 'e', community: 'c02', rollId: 'r', canRule },
    {
      [`${RULINGS}/names`]: { items: [ruling], is_roll_outdated: true },
      [`${RULINGS}/additions`]: {},
      [`${RULINGS}/removals`]: {},
      [`${RULINGS}/u/revocation`]: {},
      '/electors/search': { items: [elector, { ...elector, person_id: 'p', name: '张已决' }] },
    },
  )
}

test('whoever may not rule reads the rulings and that the roll is behind them, and has no buttons', async () => {
  const { page, says } = showRulings(false)
  await says('2025年9月1日起在本社区工作')
  await says('请重新编制名册')
  expect(page.querySelector('button')).toBeNull()
})

test('for a resident who was missed, the form leads to the service centre', async () => {
  const { page, says } = showRulings()
  await within(page).press('补登选民')
  await says('请社区服务中心把此人登记到居民档案')
  expect(page.querySelector('form textarea')).toBeNull()
})

test('somebody is added without a phone or a first day of work', async () => {
  const { page, bodies } = showRulings()
  await within(page).press('补登选民')
  await waitFor(() => expect(page.querySelector('input[value=hukou]')).not.toBeNull())
  Object.assign(page.querySelector('input[value=hukou]')!, { checked: true }).dispatchEvent(new Event('change'))
  await within(page).fill('姓名', '周在外')
  await within(page).fill('身份证号', '990303197001010010')
  await within(page).fill('理由', '已查验户口簿')
  await within(page).submit()
  const person = { name: '周在外', id_number: '990303197001010010', phone: null, working_since: null }
  await waitFor(() => expect(bodies()).toContainEqual({ ...person, ground: 'hukou', reason: '已查验户口簿' }))
})

test('an elector without a ruling is found and struck', async () => {
  const { page, says, bodies } = showRulings()
  await says('李晓明')
  await within(page).press('不予登记')
  await within(page).fill('理由', '本人书面声明')
  const ground = page.querySelector<HTMLInputElement>('input[value=votes_elsewhere]')!
  Object.assign(ground, { checked: true }).dispatchEvent(new Event('change'))
  await within(page).submit()
  await says('请先查找并选择一位选民')
  await within(page).fill('查找选民', '1号楼')
  await says('1号楼101 · 1970年生')
  expect(page.textContent).not.toContain('张已决')
  await within(page).press('张伟')
  await within(page).submit()
  await waitFor(() =>
    expect(bodies()).toContainEqual({ person_id: 'q', ground: 'votes_elsewhere', reason: '本人书面声明' }),
  )
})

test('a ruling is revoked for a reason, and the list is read again', async () => {
  const { page, bodies } = showRulings()
  await within(page).press('撤销对李晓明的决定')
  await within(page).fill('撤销的理由', '登记错了人')
  await within(page).submit()
  await waitFor(() => expect(bodies()).toEqual([{ roll_id: 'r' }, { reason: '登记错了人' }, { roll_id: 'r' }]))
})

test('an invitation tells a member how to sign in later', async () => {
  const invitation = { login: 'xw.zhao', link: 'https://q.example/invitation#t', qr: '', expires_at: ruling.made_at }
  const { page, says } = openAs(
    'committee',
    MemberInvitation,
    { electionId: 'e', personId: 'p', name: '赵主任' },
    { '/elections/e/committee/p/invitations': invitation },
  )
  await within(page).press('生成邀请')
  await says('输入账号 xw.zhao 和密码')
})
