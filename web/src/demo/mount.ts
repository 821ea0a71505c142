import { createApp, watchEffect } from 'vue'
import './demo.css'
import DemoBar from './DemoBar.vue'
import { isInHandset } from './handset'
import { useExamplePosition } from './position'

const root = document.documentElement

// The bar stands above the page, so that it covers nothing. A desk fills what is left of the window.
const host = Object.assign(document.createElement('div'), { className: 'demo-bar' })
document.body.prepend(host)
createApp(DemoBar).mount(host)

function publishHeight(): void {
  const height = `${host.querySelector('aside')?.offsetHeight ?? 0}px`
  // `--above` has another value inside the phone's outline.
  for (const name of ['--above', '--bar', 'scroll-padding-top']) root.style.setProperty(name, height)
}
const sizes = new ResizeObserver(() => requestAnimationFrame(publishHeight))
function observeBar(): void {
  sizes.disconnect()
  sizes.observe(host.firstElementChild ?? root)
}
new MutationObserver(observeBar).observe(host, { childList: true })
observeBar()

watchEffect(() => root.classList.toggle('handset', isInHandset.value))

// Inside the phone's outline the page scrolls, not the window.
const scrollWindow = window.scrollTo.bind(window)
window.scrollTo = ((x: number, y: number) => {
  scrollWindow(x, y)
  document.querySelector('.handset #app > :last-child')?.scrollTo(x, y)
}) as typeof window.scrollTo

useExamplePosition()
