import { t } from './words'

window.print = () => alert(t.print)
document.addEventListener(
  'click',
  event => {
    if (!(event.target as Element).closest?.('a[download]')) return
    event.preventDefault()
    alert(t.save)
  },
  true,
)
