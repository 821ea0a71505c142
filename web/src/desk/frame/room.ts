import { onMounted, onUnmounted } from 'vue'
import { wideScreen } from '../../router/router'

let frames = 0

function applyRoom(): void {
  const { dataset } = document.documentElement
  if (frames && wideScreen.matches) dataset.room = 'desk'
  else if (dataset.room === 'desk') delete dataset.room
}

/** Use the desk's smaller sizes of `ui/tokens.css` on a wide screen, while the component is mounted. */
export function useDeskRoom(): void {
  onMounted(() => {
    frames++
    applyRoom()
    wideScreen.addEventListener('change', applyRoom)
  })
  onUnmounted(() => {
    frames--
    applyRoom()
  })
}
