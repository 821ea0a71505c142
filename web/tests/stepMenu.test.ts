import { expect, test } from 'vitest'
import '../src/steps/ActionForm.vue'
import Actions from '../src/steps/Actions.vue'
import { openAs } from './pages'

function showSteps(...steps: string[]) {
  const { page } = openAs('committee', Actions, { view: { case_id: 'c', actions: steps.map(step => ({ step })) } })
  const labels = (selector: string) => [...page.querySelectorAll(selector)].map(button => button.textContent!.trim())
  return { buttons: labels('.actions > button'), menu: labels('.action-menu button') }
}

test('among many steps, the primary one comes first and the rare ones are in a menu', () => {
  expect(showSteps('split', 'ask_reporter', 'classify', 'refuse')).toEqual({
    buttons: ['分类派遣', '请上报人补充'],
    menu: ['分件', '不予受理'],
  })
})

test('three steps need no menu', () => {
  expect(showSteps('split', 'classify', 'refuse').menu).toEqual([])
})
