import { expect, test, vi } from 'vitest'
import { callAs, signedOut } from '../src/api/call'
import NoteForm from '../src/case/NoteForm.vue'
import OrderPane from '../src/desk/orders/OrderPane.vue'
import VisitPane from '../src/desk/visits/VisitPane.vue'
import Window from '../src/desk/window/Window.vue'
import { loadFileBytes } from '../src/storage/store'
import { openAs } from './pages'
import { caseView, orderView, steps, TODO } from './panes'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/media/photo', () => ({
  prepareUpload: async () => ({ key: 'photo', type: 'image/jpeg', preview: 'data:,', bytes: new ArrayBuffer(1) }),
}))
vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))

const WORDS = '修好一天后又不亮了，请再派人查看。'
const ANSWERS = {
  '/cases/c': caseView({ actions: steps('record_satisfied', 'record_dissatisfied') }),
  '/department/orders/o': orderView({ case: caseView({ state: 'in_progress', step: 3 }), actions: steps('complete') }),
}

test.each([
  { role: 'department', component: OrderPane, props: { todo: TODO }, button: '办结', label: '处置结果' },
  { role: 'clerk', component: VisitPane, props: { todo: TODO }, button: '没有解决', label: '还有什么没解决' },
  { role: 'clerk', component: NoteForm, props: { caseId: 'c' }, button: '', label: '新备注' },
  { role: 'hotline', component: Window, props: {}, button: '', label: '反映什么问题' },
])('what is typed as $label outlasts the session and the page', async ({ role, component, props, button, label }) => {
  async function open() {
    callAs('me')
    signedOut.value = false
    const screen = openAs(role, component, props, ANSWERS)
    if (button) await screen.press(button)
    return screen
  }
  const before = await open()
  await before.fill(label, WORDS)
  signedOut.value = true
  before.unmount()
  const field = await (await open()).field(label)
  await waitFor(() => expect(field.value).toBe(WORDS))
})

test('the photo of a completion outlasts the session and the page', async () => {
  async function open() {
    callAs('officer')
    signedOut.value = false
    const screen = openAs('department', OrderPane, { todo: TODO }, ANSWERS)
    await screen.press('办结')
    return screen
  }
  const before = await open()
  await before.attach('form [type=file]', new File([], 'lamp.jpg'))
  await waitUntil(() => loadFileBytes('photo'))
  signedOut.value = true
  before.unmount()
  const after = await open()
  await after.find('form li img')
})
