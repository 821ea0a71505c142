import { expect, vi } from 'vitest'
import { nextTick } from 'vue'
import { waitFor } from './waiting'

/** Type into a field, and stay in it. */
export async function typeInto(control: Element, value: string): Promise<void> {
  Object.assign(control, { value }).dispatchEvent(new Event('input', { bubbles: true }))
  await nextTick()
}

/** Type or choose a value, and leave the field. */
export async function enter(control: Element, value: string): Promise<void> {
  await change(Object.assign(control, { value }))
}

export async function chooseFiles(control: Element, ...files: File[]): Promise<void> {
  control.removeAttribute('required')
  await change(Object.defineProperty(control, 'files', { value: files, configurable: true }))
}

async function change(control: Element): Promise<void> {
  for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }))
  await nextTick()
}

/** Press keys as fast as a browser can deliver them. */
export async function pressKeys(...keys: string[]): Promise<void> {
  for (const key of keys) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
    await nextTick()
  }
}

/** Work a part of the screen as a person does, by its words. All but `findButton` wait for what they need. */
export function within(page: Element) {
  const all = <Found extends Element>(selector: string) => [...page.querySelectorAll<Found>(selector)]

  async function until<Found>(wanted: string, look: () => Found | null | undefined | false): Promise<Found> {
    // Compiling a page can take longer than the wait for its content may.
    await vi.dynamicImportSettled()
    return waitFor(() => {
      const found = look()
      if (!found) throw new Error(`No ${wanted} in: ${page.textContent}`)
      return found
    })
  }

  /** The element with exactly this name, or else the first whose name begins with it or contains it. */
  function named<Found extends HTMLElement>(elements: Found[], name: string): Found | undefined {
    const first = (fits: (text: string) => boolean) =>
      elements.find(each => [each.textContent.trim(), each.getAttribute('aria-label') ?? ''].some(fits))
    if (!name) return elements[0]
    return first(text => text === name) ?? first(text => text.startsWith(name)) ?? first(text => text.includes(name))
  }

  const find = <Found extends Element = HTMLInputElement>(selector: string, text = '') =>
    until(`${selector} with “${text}”`, () => all<Found>(selector).find(each => each.textContent.includes(text)))

  /** The field with this label, or with this selector if it has a `#` or a `[`. */
  function field(name: string): Promise<HTMLInputElement> {
    if (/[#[]/.test(name)) return find(name)
    return until(`field “${name}”`, () => {
      const found = named(all<HTMLInputElement>('label, input[aria-label], select[aria-label]'), name)
      if (found?.tagName !== 'LABEL') return found
      const id = found.getAttribute('for')
      return id ? all<HTMLInputElement>(`[id="${id}"]`)[0] : found.querySelector<HTMLInputElement>('input, select')
    })
  }

  // A form's own button comes before the one of the same name that opened it.
  const buttons = () => [...all<HTMLButtonElement>('form button'), ...all<HTMLButtonElement>('button')]
  const findButton = (name: string) => named(buttons(), name)

  return {
    find,
    field,
    findButton,
    button: (name: string) => until(`button “${name}”`, () => findButton(name)),
    says: (text: string | RegExp) => waitFor(() => expect(page.textContent).toMatch(text)),
    async fill(name: string, value: string) {
      const control = await field(name)
      if (control.tagName === 'SELECT') await until(value, () => control.querySelector(`option[value="${value}"]`))
      await enter(control, value)
    },
    attach: async (name: string, file: File) => chooseFiles(await field(name), file),
    async tick(name: string) {
      ;(await field(name)).click()
      await nextTick()
    },
    /** Press a button, an option or a choice, or else what `selector` matches, once it is enabled. */
    async press(name: string, selector?: string) {
      const control = await until(`enabled “${name}”`, () => {
        const choices = selector ? [] : all<HTMLButtonElement>('[role=option], label:has(input)')
        const found = named(selector ? all<HTMLButtonElement>(selector) : [...buttons(), ...choices], name)
        return !found?.disabled && found
      })
      ;(control.tagName === 'LABEL' ? control.querySelector('input')! : control).click()
      await nextTick()
    },
    /** Submit the first form, without the browser's own check of its fields. */
    async submit() {
      ;(page.querySelector('form') ?? (await find('form'))).dispatchEvent(new Event('submit'))
    },
  }
}
