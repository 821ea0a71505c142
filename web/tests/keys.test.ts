import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { defineComponent, h, nextTick } from 'vue'
import { useKeys } from '../src/ui/keys'
import KeyScope from '../src/ui/KeyScope.vue'
import { pressKeys } from './controls'
import { mount } from './pages'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function mountOwner(name: string, off = false) {
  const handler = vi.fn()
  const Owner = defineComponent(() => {
    useKeys([{ keys: ['y'], name: () => name, handler }])
    return () => null
  })
  const unmount = mount(document.createElement('div'), () => h(KeyScope, { off }, () => h(Owner)))
  return { handler, unmount }
}

test('two shortcuts on one key are an error before anybody presses it', async () => {
  mountOwner('confirm')
  mountOwner('grant')
  await nextTick()
  expect(() => vi.runAllTimers()).toThrow('Two shortcuts have the key "y": grant, confirm')
})

test('a key is free once its owner is gone or turned off', async () => {
  const gone = mountOwner('gone')
  const owners = [gone, mountOwner('active'), mountOwner('off', true)]
  await nextTick()
  gone.unmount()
  vi.runAllTimers()
  await pressKeys('y')
  expect(owners.map(({ handler }) => handler.mock.calls.length)).toEqual([0, 1, 0])
})
