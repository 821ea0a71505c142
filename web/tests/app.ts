import { vi } from 'vitest'
import App from '../src/app/App.vue'
import { uuid } from '../src/lib/uuid'
import { navigate, wideScreen } from '../src/router/router'
import { account } from '../src/session/session'
import { saveLocal } from '../src/storage/store'
import { within } from './controls'
import { mount, newPage } from './pages'
import { answerWith, json, refusal, type Answers } from './server'
import { waitUntil } from './waiting'

export const neverAnswered = () => new Promise<Response>(() => {})

export const textsOf = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(each => each.textContent.trim())

export const { find, field, fill, press, says } = within(document.body)

/** Open the whole client at an address, on a device that has stored nothing. Without a role, nobody is signed in. */
export async function openApp(address: string, role: string | null, answers: Answers = {}, { isWide = false } = {}) {
  const me = { account_id: uuid(), display_name: '李明', roles: [role] }
  const requests = answerWith(answers, ({ path }) => {
    if (path === '/me') return role ? json({ account: me }) : refusal(401, 'unauthenticated')
    return path.startsWith('/reference/') ? json({ items: [] }) : refusal(404, 'not_found')
  })
  vi.stubGlobal(
    'EventSource',
    class extends EventTarget {
      close() {}
    },
  )
  vi.spyOn(wideScreen, 'matches', 'get').mockReturnValue(isWide)
  account.value = null
  await Promise.all(['account', 'places', 'categories'].map(name => saveLocal(name, undefined)))
  navigate(address)
  const page = newPage()
  let close = mount(page, App)
  await waitUntil(() => account.value || !role)
  await vi.dynamicImportSettled()
  return {
    ...requests,
    /** Show the page anew, from what the device has stored. */
    reopen() {
      close()
      close = mount(page, App)
    },
  }
}
