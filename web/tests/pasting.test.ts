import { expect, test, vi } from 'vitest'
import { nextTick } from 'vue'
import { callAs } from '../src/api/call'
import Window from '../src/desk/window/Window.vue'
import { uuid } from '../src/lib/uuid'
import { readChat } from '../src/media/paste/chat'
import { readClipboard } from '../src/media/paste/clipboard'
import { typeInto } from './controls'
import { openAs } from './pages'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/media/photo', () => ({
  prepareUpload: async () => ({ key: 'photo', type: 'image/jpeg', preview: 'data:,', bytes: new ArrayBuffer(1) }),
}))
vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))

const PICTURE = new File(['x'], '微信图片.png', { type: 'image/png' })
const clipboard = (text: string, html = '', files: File[] = []) =>
  ({ getData: (type: string) => (type === 'text/html' ? html : text), files }) as unknown as DataTransfer

test.each([
  '王姐 3-501:\r\n路灯不亮\r\n三天了\r\n\r\n老李:\r\n[图片]\r\n\r\n老李:\r\n我家门口也是\r\n',
  '王姐 3-501 2026/3/2 21:07\n路灯不亮\n三天了\n\n老李 2026/3/2 21:08\n[图片]\n\n老李 2026/3/2 21:08\n我家门口也是',
  '王姐 3-501\n2026年03月02日 21:07\n路灯不亮\n三天了\n\n老李\n2026年03月02日 21:08\n[图片]\n我家门口也是',
  '—————  2026-03-02  —————\n\n王姐 3-501  下午9:07\n\n路灯不亮\n三天了\n\n老李  21:08\n\n[图片]\n我家门口也是',
  '王姐 3-501 3/2 21:07:33\n路灯不亮\n三天了\n老李 3/2 21:08:01\n[图片]我家门口也是',
])('a chat can lose its senders and keep every message: %j', pasted => {
  expect(readChat(pasted)).toMatchObject({
    said: '路灯不亮\n三天了\n我家门口也是',
    names: ['王姐 3-501', '老李'],
    pictures: 1,
    hasOtherFiles: false,
  })
})

test('a quotation and a mention lose their names', () => {
  const chat = readChat('「老李：水管漏了」\n- - - - - - - - - - - - - - -\n@网格员小张\u2005还没修')
  expect([chat.said, chat.names]).toEqual(['「水管漏了」\n还没修', ['老李', '网格员小张']])
})

test.each(['地点：\n3号楼\n\n问题：\n漏水 ', '停水了，从 8:00\n到现在', ' 井盖\n\n地点:\n南门', '联系 a@b.cn 即可'])(
  'a text that is no chat stays as it is: %j',
  text => expect(readChat(text).said).toBe(text),
)

test('pictures come from files or from the HTML, and never from an address', () => {
  const html = '漏水<img src="data:image/png;base64,eA=="><img src="file:///C:/WeChat/1.jpg">'
  expect(readClipboard(clipboard('', html))).toMatchObject({ text: '漏水', files: [{ size: 1 }], pictures: 2 })
  expect(readClipboard(clipboard('C:\\微信图片.png', '', [PICTURE]))).toMatchObject({ text: '', files: [PICTURE] })
  const cells = clipboard('漏水', '<html xmlns:o="urn:schemas-microsoft-com:office:office">', [PICTURE])
  expect(readClipboard(cells)).toMatchObject({ text: '漏水', files: [] })
})

async function openWindow(answers = {}) {
  callAs(uuid())
  const pane = openAs('hotline', Window, {}, answers)
  const notes = await waitUntil(() => pane.page.querySelector('.pasted'))
  const field = pane.page.querySelector<HTMLTextAreaElement>('#text')!
  async function paste(data: DataTransfer, target: Element = field) {
    const event = Object.assign(new Event('paste', { bubbles: true, cancelable: true }), { clipboardData: data })
    target.dispatchEvent(event)
    await nextTick()
    return event
  }
  return { ...pane, notes, field, paste }
}

test.each([
  '3号楼着火了 21:07\n快来人',
  '3号楼着火\n2026年3月2日 21:07\n请派人',
  '3号楼:\n着火了',
  '3号楼：着火了',
  '地址：四矿小区3号楼',
  '有煤气味:\n3号楼2单元\n\n地址:\n四矿小区',
  '王姐 3-501 2026/3/2 21:07\n我家漏水',
  '老李 21:07\n老人被困电梯\n21:08\n还没人来',
  '「3号楼着火了：快跑」\n- - - - - - - -\n是真的吗',
  '@物业 楼道冒烟了\u2005快来',
])('a paste keeps every word, even one that looks like a sender: %j', async pasted => {
  const { field, paste } = await openWindow()
  await paste(clipboard(pasted))
  expect(field.value).toBe(pasted)
})

test('words are kept although they end in the name of a pasted file', () => {
  const text = '楼道着火了，见微信图片.png'
  expect(readClipboard(clipboard(text, '', [PICTURE])).text).toBe(text)
})

test('the senders are named, and one press removes them', async () => {
  const { notes, field, paste, findButton } = await openWindow()
  await paste(clipboard('老李:\n路灯不亮'))
  await paste(clipboard('王姐:\n$& 我家也是'), document.body)
  expect(notes.textContent).toContain('这些像是发言人：老李、王姐。')
  findButton('去掉发言人和时间')!.click()
  await nextTick()
  expect([field.value, notes.textContent]).toEqual(['路灯不亮\n$& 我家也是', ''])
})

test('the senders of a chat that was edited are still pointed out', async () => {
  const { notes, field, paste } = await openWindow()
  await paste(clipboard('老李:\n路灯不亮'))
  await typeInto(field, '老李:\n南门路灯不亮')
  expect(notes.textContent).toContain('文字里有姓名或号码：老李。')
})

test('a number within a message stays until it is removed', async () => {
  const { notes, field, paste, findButton } = await openWindow()
  await paste(clipboard('漏水，找１３９００００００01'))
  expect(notes.textContent).toContain('13900000001')
  findButton('删去')!.click()
  await nextTick()
  expect([field.value, notes.textContent]).toEqual(['漏水，找', ''])
})

test('what a chat only marks is said to be missing', async () => {
  const { notes, paste } = await openWindow()
  await paste(clipboard('老李:\n[图片]\n\n老李:\n[图片]\n\n老李:\n[语音]'))
  expect(notes.textContent).toContain('还有2张图片没有带过来')
  expect(notes.textContent).toContain('语音、视频和文件不会随文字带过来')
})

test('a text that is too long is pasted whole, and is not sent', async () => {
  const { page, notes, field, paste, posted } = await openWindow()
  await paste(clipboard('水'.repeat(5003)))
  expect(field.value).toHaveLength(5003)
  expect(notes.textContent).toContain('超出3个字')
  page.querySelector('#matter')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(page.textContent).toContain('请至多写5000个字'))
  expect(posted().map(([path]) => path)).not.toContain('/cases')
})

test("a phone's keyboard, which types its clipboard, has its senders named too", async () => {
  const { field, notes } = await openWindow()
  const typed = { inputType: 'insertText', data: '老李:\n路灯不亮', bubbles: true, cancelable: true }
  field.dispatchEvent(new InputEvent('beforeinput', typed))
  await nextTick()
  expect(notes.textContent).toContain('这些像是发言人：老李。')
})

test('the field for a phone number and other forms take their own pastes', async () => {
  const { page, field, paste } = await openWindow()
  const other = page.appendChild(document.createElement('form')).appendChild(document.createElement('textarea'))
  for (const target of [page.querySelector('#phone')!, other])
    expect((await paste(clipboard('13900000001'), target)).defaultPrevented).toBe(false)
  expect(field.value).toBe('')
})

test('a pasted picture goes with its call, and not with the next', async () => {
  const answers = { '/people/callers': { account_id: 'a', grid: 'g' }, '/media': { media_id: 'm' } }
  const { page, paste, fill, find, submit, sent } = await openWindow({ ...answers, '/cases': { case_id: 'c' } })
  await fill('对方的电话', '12087650003')
  await paste(clipboard('路灯不亮', '', [PICTURE]))
  await find('.shot')
  await submit()
  expect(await sent('/cases')).toMatchObject({ text: '路灯不亮', evidence: ['m'] })
  await waitFor(() => expect(page.querySelector('.shot')).toBeNull())
})
