import { expect, test } from 'vitest'
import RemitForm from '../src/desk/departments/RemitForm.vue'
import { openAs } from './pages'

test('a property company gets a further building and category, and keeps those that it had', async () => {
  const remit = { kind: 'property', supervisor: 'ZJJ', places: ['b1'], categories: ['0101'] }
  const props = {
    usage: { department: { code: 'WY', name_zh: '四矿物业' }, remit },
    others: [{ code: 'ZJJ', name_zh: '住建局' }],
    categories: [{ code: '0202', name_zh: '路灯故障', name_en: 'Lamps' }],
    permitted: { property: ['0202'] },
  }
  const answers = { '/reference/places?tier=building&ended=true': { items: [{ code: 'b2', name_zh: '2号楼' }] } }
  const { press, sent } = openAs('operator', RemitForm, props, answers)
  await press('', '#remit-places')
  await press('2号楼', '[role=option]')
  await press('', '#remit-categories')
  await press('路灯故障', '[role=option]')
  await press('保存')
  expect(await sent('/departments/WY/remit')).toEqual({
    remit: { ...remit, places: ['b1', 'b2'], categories: ['0101', '0202'] },
  })
})
