import { createApp } from 'vue'
import DemoBar from './DemoBar.vue'

// The bar stands above the page, so that it covers nothing. A desk fills what is left of the window.
const host = document.createElement('div')
document.body.prepend(host)
createApp(DemoBar).mount(host)
new ResizeObserver(() =>
  requestAnimationFrame(() => document.documentElement.style.setProperty('--above', `${host.offsetHeight}px`)),
).observe(host)
