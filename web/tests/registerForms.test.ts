import { expect, test, vi } from 'vitest'
import type { PlaceView } from '../src/api/types'
import CorrectionForm from '../src/desk/people/CorrectionForm.vue'
import DataRequestAnswer from '../src/desk/people/DataRequestAnswer.vue'
import DataRequestForm from '../src/desk/people/DataRequestForm.vue'
import DeathForm from '../src/desk/people/DeathForm.vue'
import HouseholdChangeForm from '../src/desk/people/HouseholdChangeForm.vue'
import HouseholdChanges from '../src/desk/people/HouseholdChanges.vue'
import MoveForm from '../src/desk/people/MoveForm.vue'
import PersonFacts from '../src/desk/people/PersonFacts.vue'
import PersonLog from '../src/desk/people/PersonLog.vue'
import PremisesList from '../src/desk/people/PremisesList.vue'
import { t } from '../src/desk/people/words'
import ConfirmPhoneForm from '../src/desk/phones/ConfirmPhoneForm.vue'
import SharedNumbers from '../src/desk/phones/SharedNumbers.vue'
import { t as phoneWords } from '../src/desk/phones/words'
import DecisionForm from '../src/desk/updates/DecisionForm.vue'
import { readNames } from '../src/district/names'
import { places } from '../src/session/session'
import { openAs } from './pages'
import { AT } from './panes'
import { json } from './server'
import { waitFor } from './waiting'

const person = { person_id: 'p', name: '司*', phone: '120****0001', household: 'h' }
const CONFIRMED = { state: 'confirmed' }

test('a correction sends what was typed and what is removed, and nothing else', async () => {
  const { fill, tick, press, bodies } = openAs('clerk', CorrectionForm, { person })
  await fill('姓名', '司马小禾')
  await tick('去掉电话')
  await fill('更正的原因', '与户口簿核对过了')
  await press('保存更正')
  const correction = { name: '司马小禾', id_kind: 'identity_card', remove: ['phone'], reason: '与户口簿核对过了' }
  await waitFor(() => expect(bodies('/people/p/corrections')).toEqual([correction]))
})

test('the history of a person says what a field was before', async () => {
  const items = [{ at: AT, earlier: [{ field: 'phone', value: person.phone }, { field: 'facts' }] }]
  const { says } = openAs('clerk', PersonLog, { person }, { '/people/p/corrections': { items } })
  await says('电话原为120****0001修改了基本情况和关怀需求')
})

test('a death is recorded with its day', async () => {
  const { fill, press, sends } = openAs('clerk', DeathForm, { person })
  await fill('死亡日期', '2024-05-01')
  await press('登记去世')
  await sends('/people/p/corrections', { died_on: '2024-05-01' })
})

test('somebody who leaves the district has no destination', async () => {
  const { fill, tick, press, bodies } = openAs('clerk', MoveForm, { person })
  await tick('迁出本区')
  await fill('从哪天起', '2024-09-01')
  await press('保存')
  const details = { kind: 'move_out', household: 'h', person_id: 'p', on: '2024-09-01' }
  await waitFor(() => expect(bodies('/register-updates')).toEqual([{ details, confirm: true }]))
})

test('the page of somebody who moves to another community is left', async () => {
  const place = (code: string, tier: string, parent = '') => ({ code, tier, parent, name_zh: code }) as PlaceView
  places.value = [place('c01-g01', 'grid', 'c01'), place('c01-g01-s1', 'building', 'c01-g01')]
  const answers = {
    '/reference/places?tier=community&ended=true': { items: [place('c01', 'community')] },
    '/reference/places?parent=c01-g01-s1': { items: [place('c01-g01-s1-d1', 'doorway')] },
    '/reference/places?parent=c01-g01-s1-d1': { items: [place('c01-g01-s1-d1-h1', 'household')] },
  }
  const onLeft = vi.fn()
  const { fill, press, sends } = openAs('clerk', MoveForm, { person, onLeft }, answers)
  await readNames(true)
  const home = { 社区: 'c01', 楼栋: 'c01-g01-s1', 单元: 'c01-g01-s1-d1', 户: 'c01-g01-s1-d1-h1' }
  for (const [label, code] of Object.entries(home)) await fill(label, code)
  await press('保存')
  await sends('/register-updates', { details: { destination: home.户 } })
  await waitFor(() => expect(onLeft).toHaveBeenCalledWith(t.movedElsewhere))
})

test('care needs are read on request, and only those that were changed are saved', async () => {
  const facts = { sex: 'female', hukou: null, tenure: null, emergency_name: null, emergency_phone: null }
  const { fill, tick, press, bodies, received } = openAs(
    'clerk',
    PersonFacts,
    { person },
    { '/people/p/facts/reveal': facts },
  )
  expect(received).toEqual([])
  await press('显示基本情况')
  await press('修改')
  await fill('居住类型', 'tenant')
  await tick('行动不便')
  await press('保存')
  await waitFor(() => expect(bodies('/people/p/facts')).toEqual([{ tenure: 'tenant', limited_mobility: true }]))
})

test('a request for deletion is noted in the person’s words', async () => {
  const { fill, press, sends } = openAs('clerk', DataRequestForm, { person })
  await fill('本人的说明', '已迁往外地')
  await press('登记申请')
  await sends('/people/p/data-requests', { kind: 'deletion', text: '已迁往外地' })
})

const REQUEST = { request_id: 'r', person_id: 'p', kind: 'deletion', state: 'checked', asked_at: AT, still_needed: [] }
const ANSWER = '/people/p/data-requests/r/answer'

test('whoever has agreed to a deletion cannot confirm it, nor decline it without a reason', async () => {
  const request = { ...REQUEST, checked_by: 'me' }
  const { says, press, findButton, bodies } = openAs('clerk', DataRequestAnswer, { request })
  await says('请另一名工作人员复核')
  expect(findButton('确认删除')).toBeUndefined()
  await press('不予办理')
  await says('请写明原因，本人会看到。')
  expect(bodies(ANSWER)).toEqual([])
})

test('a second person confirms a deletion', async () => {
  const props = { request: { ...REQUEST, checked_by: 'clerk' }, onAnswered: vi.fn() }
  const { press, sends } = openAs('committee', DataRequestAnswer, props, { [ANSWER]: { state: 'done' } })
  await press('确认删除')
  await sends(ANSWER, { agreed: true })
  await waitFor(() => expect(props.onAnswered).toHaveBeenCalledWith(t.isDeleted, true))
})

test('a shop is added to a building, and another is removed', async () => {
  const premises = [{ premises_id: 's', name: '示例理发店', use: 'shop' }]
  const { fill, tick, press, sends } = openAs('clerk', PremisesList, { building: 'b', premises })
  await press('添加场所')
  await fill('场所名称', '示例药店')
  await press('保存')
  await sends('/homes/premises', { building: 'b', name: '示例药店', premises_id: null })
  await press('修改 示例理发店')
  await tick('已关闭或登记有误')
  await press('保存')
  await sends('/homes/premises/removal', { building: 'b', premises_id: 's' })
})

test('a door is renumbered', async () => {
  const { fill, press, sends } = openAs('clerk', HouseholdChangeForm, { household: 'h', kind: 'door_number' })
  await fill('正确的门牌号', '209')
  await press('确认登记')
  await sends('/register-updates', { confirm: true, details: { kind: 'door_number', household: 'h', door: '209' } })
})

test('a clerk adds the floor area to a worker’s report of a sale', async () => {
  const details = { kind: 'sale', household: 'h', on: '2026-03-01', owners: [{ name: '买主' }], occupants_leave: false }
  const { fill, press, sends } = openAs('clerk', DecisionForm, { update: { update_id: 'u', details }, step: 'correct' })
  await fill('建筑面积', '68.25')
  await fill('原因', '按产权证补上面积')
  await press('更正并确认')
  await sends('/register-updates/u/confirmation', { details: { area_m2: '68.25', owners: [{ name: '买主' }] } })
})

test('the question for a new head is answered on the household’s page, without a reason', async () => {
  const details = { kind: 'new_head', household: 'h', on: '2026-03-01' }
  const answers = {
    '/register-updates': { items: [{ update_id: 'q', state: 'waiting', is_question: true, details, due_at: AT }] },
    '/round/residents/search': { items: [{ person_id: 'p', name: '钱桂花', age: 70 }] },
    '/register-updates/q/confirmation': CONFIRMED,
  }
  const { tick, press, sends } = openAs('clerk', HouseholdChanges, { household: 'h' }, answers)
  await press('填写')
  await tick('钱桂花')
  await press('确认登记')
  await sends('/register-updates/q/confirmation', { reason: null, details: { kind: 'new_head', person_id: 'p' } })
})

test('a number that households share leads to its holders', async () => {
  const answers = { '/phones/shared': { items: [{ phone: person.phone, households: 2, holders: [person] }] } }
  const { page, says } = openAs('inspector', SharedNumbers, {}, answers)
  await says(person.phone)
  expect(page.querySelector('a')!.getAttribute('href')).toBe('/people#p')
})

test('a number that is not the one on record is not taken as confirmed', async () => {
  const props = { personId: 'p', onDone: vi.fn() }
  const answers = { '/phones/confirmations': json({ code: 'invalid', detail: '与登记的号码不一致' }, 422) }
  const { fill, press, says } = openAs('inspector', ConfirmPhoneForm, props, answers)
  await fill('本人报出的手机号', '12087650002')
  await press(phoneWords.confirm)
  await says('与登记的号码不一致')
  expect(props.onDone).not.toHaveBeenCalled()
})
