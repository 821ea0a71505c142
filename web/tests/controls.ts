import { nextTick } from 'vue'
import { waitUntil } from './waiting'

const containing = <Found extends Element>(within: Element, selector: string, text: string) =>
  waitUntil(() => [...within.querySelectorAll<Found>(selector)].find(each => each.textContent.includes(text)))

/** Wait for the control with this label. */
export async function field(within: Element, text: string): Promise<HTMLInputElement> {
  const label = await containing<HTMLLabelElement>(within, 'label', text)
  return label.querySelector('input') ?? within.querySelector<HTMLInputElement>(`[id="${label.htmlFor}"]`)!
}

export async function enter(control: Element, value: string): Promise<void> {
  Object.assign(control, { value })
  for (const name of ['input', 'change']) control.dispatchEvent(new Event(name))
  await nextTick()
}

export const fill = async (within: Element, label: string, value: string) => enter(await field(within, label), value)

/** Wait for a button, an option or a box with this text, and click or tick it. */
export async function click(within: Element, text: string): Promise<void> {
  const found = await containing<HTMLElement>(within, 'button, [role=option], label:has(input)', text)
  const box = found.querySelector('input')
  // A box outside of the document would not announce its change.
  if (box) Object.assign(box, { checked: true }).dispatchEvent(new Event('change'))
  else found.click()
  await nextTick()
}

export const submit = (within: Element) => within.querySelector('form')!.dispatchEvent(new Event('submit'))
