import { expect } from 'vitest'
import { nextTick, type Component } from 'vue'
import { enter } from './controls'
import { openPane } from './panes'
import { waitFor, waitUntil } from './waiting'

/** Mount a component, and work it by the words on the screen. `answers` has the server's answers by path. */
export function use(component: Component, role: string, props: object, answers: Record<string, object> = {}) {
  const pane = openPane(component, role, answers, props)
  const { page } = pane
  const labelled = (text: string) =>
    waitUntil(() => {
      const labels = [...page.querySelectorAll('label')]
      const label =
        labels.find(each => each.textContent.trim() === text) ?? labels.find(each => each.textContent.includes(text))
      return label?.control as HTMLInputElement | undefined
    })
  return {
    ...pane,
    labelled,
    says: (text: string) => waitFor(() => expect(page.textContent).toContain(text)),
    sends: (...requests: unknown[][]) =>
      waitFor(() => expect(pane.posted(), page.querySelector('.fault')?.textContent).toMatchObject(requests)),
    fill: async (label: string, value: string) => enter(await labelled(label), value),
    async tick(label: string) {
      ;(await labelled(label)).click()
      await nextTick()
    },
    async click(text: string) {
      ;(await waitUntil(() => !pane.find(text)?.disabled && pane.find(text))).click()
      await nextTick()
    },
    /** Print a sheet, and return its text. */
    async print(title: string) {
      window.print = () => {}
      ;(await pane.button(title)).click()
      return (await waitUntil(() => document.querySelector('.print-out'))).textContent
    },
  }
}
