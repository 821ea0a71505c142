import { onMounted, onUnmounted } from 'vue'

const users = new Map<string, number>()

function count(name: string, change: number): void {
  const total = (users.get(name) ?? 0) + change
  users.set(name, total)
  document.documentElement.classList.toggle(name, total > 0)
}

/** Give `<html>` a class while a component is mounted. It stands in for `:has()`, which the oldest supported browsers lack. */
export function usePageClass(name: string): void {
  onMounted(() => count(name, 1))
  onUnmounted(() => count(name, -1))
}
