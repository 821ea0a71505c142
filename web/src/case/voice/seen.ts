import { computed, onScopeDispose, ref, watch } from 'vue'

const CHECK_MS = 200
/** The text counts as seen after this many checks. An earlier key press cannot be a response to it. */
const CHECKS_UNTIL_SEEN = 4

/** Return whether an element's middle shows: it is not scrolled away, or behind a bar or a dialog. */
function isOnScreen(element: Element): boolean {
  const { x, y, width, height } = element.getBoundingClientRect()
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2))
}

/** Track whether a text has been on the screen for a moment. Another text starts again. */
export function useSeen(text: () => string, element: () => Element | undefined) {
  const checks = ref(0)
  let wasBroughtIntoView = false
  const isSeen = computed(() => checks.value >= CHECKS_UNTIL_SEEN)
  watch(
    text,
    () => {
      checks.value = 0
      wasBroughtIntoView = false
    },
    { flush: 'sync' },
  )
  const timer = setInterval(() => {
    const shown = element()
    if (isSeen.value || !text() || !shown) return
    checks.value = !document.hidden && (wasBroughtIntoView || isOnScreen(shown)) ? checks.value + 1 : 0
  }, CHECK_MS)
  onScopeDispose(() => clearInterval(timer))

  /** Scroll to the text. It then counts as shown, even if it is too tall for the window. */
  function bringIntoView(): void {
    element()?.scrollIntoView({ block: 'center' })
    wasBroughtIntoView = true
  }
  return { isSeen, bringIntoView }
}
