/** Scrolls an error into view on every page: when it appears, when its words change, and when its form is sent again. */
const FAULT = '[role=alert], form .fault'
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

let last: { fault: Element; at: number } | null = null

/** Show the first of some errors. It waits for the page to be drawn, and for a form to move the focus. */
function reveal(found: () => Element[]): void {
  requestAnimationFrame(() => {
    const fault = found().find(each => each.textContent?.trim() && each.getClientRects().length)
    if (!fault) return
    last = { fault, at: performance.now() }
    if (!isInView(fault)) fault.scrollIntoView({ block: 'center' })
  })
}

const faultsIn = (node: Node): Element[] =>
  node instanceof Element ? [...(node.matches(FAULT) ? [node] : node.querySelectorAll(FAULT))] : []

function faultsOf({ target, addedNodes }: MutationRecord): Element[] {
  const changed = (target instanceof Element ? target : target.parentElement)?.closest(FAULT)
  return changed ? [changed] : [...addedNodes].flatMap(faultsIn)
}

export function keepFaultsInView(): void {
  new MutationObserver(changes => {
    const faults = changes.flatMap(faultsOf)
    if (faults.length) reveal(() => faults)
  }).observe(document.body, { childList: true, characterData: true, subtree: true })
  // The same error a second time changes nothing in the page.
  addEventListener('submit', ({ target }) => reveal(() => faultsIn(target as Node)), { capture: true })
  visualViewport?.addEventListener('resize', () => {
    if (last && performance.now() - last.at < KEYBOARD_MS) reveal(() => [last!.fault])
  })
}
