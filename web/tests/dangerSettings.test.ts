import { expect, test, vi } from 'vitest'
import { h, type SetupContext } from 'vue'
import OwnDutyPhone from '../src/case/steering/OwnDutyPhone.vue'
import DangerRules from '../src/desk/danger/DangerRules.vue'
import DutyList from '../src/desk/danger/DutyList.vue'
import DutyPhones from '../src/desk/danger/DutyPhones.vue'
import { draftName, loadDraft } from '../src/forms/draftStorage'
import { openAs } from './pages'
import { waitFor } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))

const UNREACHABLE = { phones: {}, reach: { YJJ: { texts: 'no_mobile', by_staff: false } } }

test('a new rule is tried before it is saved, and is kept as a draft meanwhile', async () => {
  const rules = { rules: [], lists: [], misspellings: [], context: {}, examples: true, category: '0501' }
  const { page, press, fill, says, posts } = openAs(
    'dispatcher',
    DangerRules,
    {},
    { '/danger-rules': { rules, version: 1 } },
  )
  const labelOf = (id: string) => page.querySelector(`[for=${id}]`)!.textContent.trim()
  await press('新增规则')
  await fill(labelOf('lines'), '风门*敞开')
  await fill(labelOf('sentence'), '主巷的风门一直敞开')
  await press('试一试')
  await says('不会识别为危险')
  await waitFor(async () => expect(JSON.stringify(await loadDraft(draftName('danger-rules')))).toContain('敞开"'))
  await press('保存并生效')
  const typed = { rules: { rules: [{ name: '新规则', lines: ['风门*敞开'] }] } }
  await posts(['/danger-rules/trial', { text: '主巷的风门一直敞开', ...typed }], ['/danger-rules', typed])
})

test('an inspector adds a level to the duty list', async () => {
  const first = { after_min: 30, accounts: [] }
  const answers = {
    '/duty-list': { levels: [first] },
    '/duty-list/candidates': { items: [{ account_id: 'wang', name: '王主任' }] },
  }
  const { press, tick, posts, says } = openAs('inspector', DutyList, {}, answers)
  await tick('王主任')
  await press('增加一级')
  await press('保存并生效')
  await posts([
    '/duty-list',
    {
      levels: [
        { ...first, accounts: ['wang'] },
        { after_min: 45, accounts: [] },
      ],
    },
  ])
  await says('已保存。')
})

test('a unit is marked as unreachable at night until the dispatcher enters its duty number', async () => {
  const answers: Record<string, object> = {
    '/duty-phones': UNREACHABLE,
    '/reference/departments': { items: [{ code: 'YJJ', name_zh: '应急管理局' }] },
  }
  const { page, says, press, fill, posts } = openAs('dispatcher', DutyPhones, {}, answers)
  await says('夜间收不到提醒')
  page.querySelector<HTMLElement>('li button')!.click()
  await fill('值班电话', '13900000002')
  answers['/duty-phones'] = { phones: { YJJ: '13900000002' }, reach: { YJJ: { texts: 'sent' } } }
  await press('保存')
  await posts(['/duty-phones', { unit: 'YJJ', phone: '13900000002' }])
  await says('可收短信')
  expect(page.textContent).not.toContain('夜间收不到提醒')
})

test('a department learns that nothing reaches it at night', async () => {
  await openAs('department', OwnDutyPhone, { unit: 'YJJ' }, { '/duty-phones': UNREACHABLE }).says('夜间收不到任何提醒')
})
