// Scrolls an error into view on every page: when it appears, when its words change, and when its form is sent again.

const ERROR_SELECTOR = '[role=alert], form .fault'
/** A phone's keyboard opens within this time after a field has got the focus. */
const KEYBOARD_MS = 1000

/** Return whether an element is on the screen from top to bottom, with no bar or sticky button over it. */
function isInView(element: Element): boolean {
  const { top, bottom, left, width } = element.getBoundingClientRect()
  const isAboveKeyboard = !visualViewport || bottom <= visualViewport.offsetTop + visualViewport.height
  return (
    isAboveKeyboard &&
    [top + 1, bottom - 1].every(y => element.contains(document.elementFromPoint(left + width / 2, y)))
  )
}

let lastRevealed: { error: Element; at: number } | null = null

/** Scroll to the first visible error, after the page has rendered and the focus has moved. */
function reveal(findErrors: () => Element[]): void {
  requestAnimationFrame(() => {
    const error = findErrors().find(each => each.textContent?.trim() && each.getClientRects().length)
    if (!error) return
    lastRevealed = { error, at: performance.now() }
    if (!isInView(error)) error.scrollIntoView({ block: 'center' })
  })
}

const errorsWithin = (node: Node): Element[] =>
  node instanceof Element ? [...(node.matches(ERROR_SELECTOR) ? [node] : node.querySelectorAll(ERROR_SELECTOR))] : []

function changedErrors({ target, addedNodes }: MutationRecord): Element[] {
  const changed = (target instanceof Element ? target : target.parentElement)?.closest(ERROR_SELECTOR)
  return changed ? [changed] : [...addedNodes].flatMap(errorsWithin)
}

export function keepErrorsInView(): void {
  new MutationObserver(changes => {
    const errors = changes.flatMap(changedErrors)
    if (errors.length) reveal(() => errors)
  }).observe(document.body, { childList: true, characterData: true, subtree: true })
  // A repeated error causes no mutation, so look again on every submit.
  addEventListener('submit', ({ target }) => reveal(() => errorsWithin(target as Node)), { capture: true })
  visualViewport?.addEventListener('resize', () => {
    if (lastRevealed && performance.now() - lastRevealed.at < KEYBOARD_MS) reveal(() => [lastRevealed!.error])
  })
}
