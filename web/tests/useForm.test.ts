import { beforeEach, expect, test, vi } from 'vitest'
import { nextTick, ref } from 'vue'
import { callAs, callerId } from '../src/api/call'
import { api } from '../src/api/client'
import { t } from '../src/forms/words'
import { uuid } from '../src/lib/uuid'
import { signOut } from '../src/session/session'
import { allEntries, loadLocal, saveEntries, saveLocal, type Entry } from '../src/storage/store'
import { typeInto } from './controls'
import ExampleForm from './ExampleForm.vue'
import { mount } from './pages'
import { fakeServer, json, offline, refusal, type Received } from './server'
import { waitFor, waitUntil } from './waiting'

/** A server that executes each key once, and can lose its responses or refuse. */
function gateway() {
  const executed = new Map<string | null, unknown>()
  const state = {
    loses: (_request: Received) => false,
    refusal: null as Response | null,
    records: () => [...executed.values()],
  }
  const { received } = fakeServer(request => {
    if (state.refusal) return state.refusal.clone()
    if (!executed.has(request.key)) executed.set(request.key, request.body)
    if (JSON.stringify(executed.get(request.key)) !== JSON.stringify(request.body)) return refusal(422, 'key_reused')
    return state.loses(request) ? offline() : json({})
  })
  return Object.assign(state, { received })
}

async function storedDraft() {
  // Writes are queued, so this one waits for the form's.
  await saveLocal('barrier', undefined)
  return loadLocal<{ said: object }>(`draft ${callerId()} example`)
}

async function openTab(props = {}) {
  const page = document.body.appendChild(document.createElement('div'))
  const close = mount(page, ExampleForm, props)
  await storedDraft()
  const find = (selector: string) => page.querySelector<HTMLInputElement>(selector)!
  const submit = () => find('form').dispatchEvent(new Event('submit'))
  return {
    close,
    find,
    submit,
    alert: () => page.querySelector('[role=alert]')?.textContent?.trim(),
    async type(text: string, selector = '#title') {
      await typeInto(find(selector), text)
      await storedDraft()
    },
    async press() {
      submit()
      await nextTick()
      await waitUntil(() => !find('button').disabled)
      await storedDraft()
    },
  }
}

async function afterLostAnswer() {
  const [server, tab] = [gateway(), await openTab()]
  server.loses = () => true
  await tab.type('Hens')
  await tab.press()
  server.loses = () => false
  return { server, tab }
}

beforeEach(() => callAs(uuid()))

test('fields send typed values, and success clears the form and its draft', async () => {
  const [server, tab] = [gateway(), await openTab()]
  await tab.type('Hens')
  await tab.type('3', '#count')
  tab.find('#urgent').click()
  tab.find('[value=y]').click()
  await tab.press()
  expect(server.records()).toEqual([{ title: 'Hens', subject: 'a', text: '[3,true,["y"]]' }])
  expect([tab.find('#title').value, await storedDraft()]).toEqual(['', undefined])
})

test('pressing again after a lost answer creates one record, and the next submission another', async () => {
  const { server, tab } = await afterLostAnswer()
  expect(tab.alert()).toBe(t.notSure)
  await tab.press()
  expect([server.records().length, tab.alert()]).toEqual([1, undefined])
  await tab.type('Hens')
  await tab.press()
  expect(server.records()).toHaveLength(2)
})

test('an edit after a lost answer creates a second record only after a warning', async () => {
  const { server, tab } = await afterLostAnswer()
  await tab.type('Ducks')
  await tab.press()
  expect([server.records().length, tab.alert()]).toEqual([1, t.alreadyReceived])
  await tab.press()
  expect(server.records()).toHaveLength(2)
})

test('an invalid edit after a lost answer does not release the key', async () => {
  const { server, tab } = await afterLostAnswer()
  server.refusal = refusal(422, 'invalid')
  await tab.type('??')
  await tab.press()
  server.refusal = null
  await tab.type('Hens')
  await tab.press()
  expect(server.records()).toHaveLength(1)
})

test('a double press sends one request', async () => {
  const [server, tab] = [gateway(), await openTab()]
  await tab.type('Hens')
  tab.submit()
  await tab.press()
  expect(server.received).toHaveLength(1)
})

test('a reload keeps the text and the key, but no secret', async () => {
  const { server, tab } = await afterLostAnswer()
  await tab.type('hunter2', '#secret')
  tab.close()
  expect((await storedDraft())?.said).toEqual({ title: 'Hens' })
  await (await openTab()).press()
  expect([server.received.length, server.records().length]).toEqual([2, 1])
})

test('two tabs with one draft create one record', async () => {
  const [server, first] = [gateway(), await openTab()]
  await first.type('Hens')
  const second = await openTab()
  await first.press()
  await second.press()
  expect([server.received.length, server.records().length]).toEqual([2, 1])
})

test('an expired session keeps the draft and its key for the same account alone', async () => {
  const { server, tab } = await afterLostAnswer()
  const owner = callerId()
  server.refusal = refusal(401, 'unauthenticated')
  await tab.press()
  expect(tab.alert()).toBe(t.signInAndRetry)
  tab.close()
  server.refusal = null
  callAs('somebody-else')
  expect((await openTab()).find('#title').value).toBe('')
  callAs(owner)
  await (await openTab()).press()
  expect([server.received.length, server.records().length]).toEqual([3, 1])
})

test('a form with two requests repeats neither', async () => {
  const [server, tab] = [gateway(), await openTab({ withNote: true })]
  server.loses = ({ path }) => path.endsWith('/notes')
  await tab.type('Hens')
  await tab.press()
  server.loses = () => false
  await tab.press()
  expect([server.records().length, tab.alert()]).toEqual([2, undefined])
})

test.each([
  ['  ', t.needed],
  ['a ', t.atLeast(2)],
])('the title %j is refused before sending', async (title, message) => {
  const [server, tab] = [gateway(), await openTab()]
  await tab.type(title)
  await tab.press()
  expect([server.received, tab.alert(), document.activeElement?.id]).toEqual([[], message, 'title'])
})

test('a refusal appears under the field that it names, until that is edited', async () => {
  const [server, tab] = [gateway(), await openTab()]
  server.refusal = json({ code: 'invalid', title: 'Too rude', fields: { field: 'title' } }, 422)
  await tab.type('Hens')
  await tab.press()
  expect(tab.find('#title ~ .fault').textContent).toContain('Too rude')
  await tab.type('Ducks')
  expect(tab.alert()).toBeUndefined()
})

test('fields that were not edited follow their initial values', async () => {
  const subject = ref('a')
  const tab = await openTab({ subject: () => subject.value })
  await tab.type('Hens')
  subject.value = 'b'
  await waitFor(() => expect([tab.find('#title').value, tab.find('#subject').value]).toEqual(['Hens', 'b']))
})

test('the draft of a released client opens and is sent', async () => {
  await saveLocal(`draft ${callerId()} example`, { key: uuid(), said: { title: 'Hens', subject: 'b' } })
  const server = gateway()
  await (await openTab()).press()
  expect(server.records()).toMatchObject([{ title: 'Hens', subject: 'b' }])
})

test('a draft of register data survives a reload in its tab only, until its author signs out', async () => {
  gateway()
  await (await openTab({ tabOnly: true })).type('Hens')
  const reloaded = await openTab({ tabOnly: true })
  expect([reloaded.find('#title').value, await storedDraft()]).toEqual(['Hens', undefined])
  const confirm = vi.fn(() => true)
  vi.stubGlobal('confirm', confirm)
  vi.spyOn(location, 'assign').mockReturnValue()
  await signOut()
  expect(confirm).toHaveBeenCalled()
  expect((await openTab({ tabOnly: true })).find('#title').value).toBe('')
})

test.each([true, false])('signing out discards drafts only if confirmed (%s), and nothing else', async isConfirmed => {
  const server = gateway()
  const entry = { key: uuid(), owner: callerId(), state: 'waiting', attachments: [] } as unknown as Entry
  await saveEntries([entry], [], undefined)
  await saveLocal(`ballot ${callerId()} v1`, 'receipt')
  await (await openTab()).type('Hens')
  vi.stubGlobal('confirm', () => isConfirmed)
  vi.spyOn(location, 'assign').mockReturnValue()
  await signOut()
  expect([server.received.length > 0, !(await storedDraft())]).toEqual([isConfirmed, isConfirmed])
  expect(await allEntries()).toContainEqual(entry)
  expect(await loadLocal(`ballot ${callerId()} v1`)).toBe('receipt')
})

test('a button without a form also keeps its key until it is answered', async () => {
  const server = gateway()
  const press = () => api.post('/topics', { title: 'Hens', subject: 'a', text: '' }).catch(() => {})
  server.loses = () => true
  await press()
  server.loses = () => false
  await press()
  expect(server.records()).toHaveLength(1)
  await press()
  expect(server.records()).toHaveLength(2)
})
