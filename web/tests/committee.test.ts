import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { createApp, nextTick, type Component } from 'vue'
import Elect from '../src/desk/election/Elect.vue'
import { account } from '../src/shell/session'
import { fakeServer, json, refusal } from './server'

afterEach(() => vi.dynamicImportSettled())

function show(component: Component, props: Record<string, unknown>, answers: Record<string, object>) {
  account.value = { community: 'c02', roles: ['committee'] } as typeof account.value
  const { received } = fakeServer(({ path }) => (answers[path] ? json(answers[path]) : refusal(404, 'not_found')))
  const page = document.createElement('div')
  const app = createApp(component, props)
  app.mount(page)
  onTestFinished(() => app.unmount())
  return {
    page,
    says: (text: string) => vi.waitFor(() => expect(page.textContent).toContain(text), 4000),
    sent: () => received.filter(({ method }) => method === 'POST').map(({ body }) => body),
  }
}

test('an election form that is left as it is elects the director', async () => {
  const { page, sent } = show(Elect, {}, {})
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await vi.waitFor(() => expect(sent()).toMatchObject([{ title: '居民委员会换届选举（主任）', seats: 1 }]), 4000)
  page.querySelector('[value=representatives]')!.dispatchEvent(new Event('change'))
  await nextTick()
  expect(page.querySelector<HTMLInputElement>('[type=number]')!.value).toBe('5')
})
