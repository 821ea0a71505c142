import { onMounted, onScopeDispose, onUpdated, type Ref } from 'vue'

type Box = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>

const overlap = (one: Box, other: Box): boolean =>
  one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom

/** Return whether each box is visible: it is hidden if it overlaps a `fixed` box or an earlier visible one. */
export function labelVisibility(boxes: Box[], fixed: Box[]): boolean[] {
  const shown = new Set(fixed)
  for (const box of boxes) if (![...shown].some(other => overlap(box, other))) shown.add(box)
  return boxes.map(box => shown.has(box))
}

/** Hide a map's `optional` labels where they would cover `fixed` or earlier ones; both are selectors. */
export function hideOverlaps(map: Ref<HTMLElement | undefined>, fixed: string, optional: string[]): void {
  const find = (selector: string) => [...(map.value?.querySelectorAll<HTMLElement>(selector) ?? [])]
  const measure = (label: HTMLElement) => label.getBoundingClientRect()
  // Text keeps its size while the drawing shrinks, so only the browser knows what fits.
  function update() {
    const labels = optional.flatMap(find)
    const fits = labelVisibility(labels.map(measure), find(fixed).map(measure))
    // A hidden label may have become a fixed one.
    for (const label of find(fixed)) label.style.visibility = ''
    for (const [index, label] of labels.entries()) label.style.visibility = fits[index] ? '' : 'hidden'
  }
  const observer = new ResizeObserver(update)
  onMounted(() => observer.observe(map.value!))
  onUpdated(update)
  onScopeDispose(() => observer.disconnect())
}
