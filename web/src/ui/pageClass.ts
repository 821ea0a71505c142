import { onMounted, onUnmounted } from 'vue'

const useCountByClass = new Map<string, number>()

function changeUseCount(name: string, change: number): void {
  const total = (useCountByClass.get(name) ?? 0) + change
  useCountByClass.set(name, total)
  document.documentElement.classList.toggle(name, total > 0)
}

/** Give `<html>` a class while a component is mounted. It stands in for `:has()`, which the oldest supported browsers lack. */
export function usePageClass(name: string): void {
  onMounted(() => changeUseCount(name, 1))
  onUnmounted(() => changeUseCount(name, -1))
}
