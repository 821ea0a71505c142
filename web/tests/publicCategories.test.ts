import { expect, test } from 'vitest'
import { createApp } from 'vue'
import type { CategoryView } from '../src/api/types'
import { items } from '../src/desk/reference/data'
import PublicCategories from '../src/desk/reference/PublicCategories.vue'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const TREE = [
  ['6', null, '市容'],
  ['41', '6', '环卫'],
  ['637', '41', '垃圾'],
  ['0702', '41', '公厕'],
  ['9', '6', '旧广告'],
  ['10', '6', '旧路灯'],
] as const

test('the choices follow the tree, leave out closed ones that are not public, and name those that left; a tick is saved', async () => {
  items.value = TREE.map(([code, parent, name]) => ({
    kind: 'category',
    key: `category/${code}`,
    isClosed: name.startsWith('旧'),
    value: { code, parent, name_zh: name, name_en: name } as CategoryView,
  }))
  const { received } = fakeServer(() =>
    json({ version: 2, categories: ['10'], eligible: ['0702', '10', '637', '9'], dropped: ['0702'] }),
  )
  const page = document.body.appendChild(document.createElement('div'))
  createApp(PublicCategories).mount(page)
  const texts = (selector: string) => [...page.querySelectorAll(selector)].map(each => each.textContent?.trim())
  await waitFor(() => expect(texts('label.tick')).toEqual(['旧路灯', '公厕', '垃圾']))
  expect(texts('legend')).toEqual(['市容', '市容 › 环卫'])
  expect(texts('[role=alert]')).toEqual([expect.stringContaining('公厕')])

  page.querySelector<HTMLElement>('input[value="637"]')!.dispatchEvent(new MouseEvent('click'))
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(page.textContent).toContain('已保存'))
  expect(received.find(({ method }) => method === 'POST')?.body).toEqual({ categories: ['10', '637'] })
})
