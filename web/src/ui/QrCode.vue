<script setup lang="ts">
import { encode } from 'uqr'
import { computed } from 'vue'

/** A page of this client as a QR code, for paper. */
const props = defineProps<{ to: string }>()
const code = computed(() => {
  const { data, size } = encode(location.origin + props.to, { border: 0 })
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')))
  return { size, path: squares.join('') }
})
</script>

<template>
  <svg :viewBox="`0 0 ${code.size} ${code.size}`" aria-hidden="true"><path :d="code.path" /></svg>
</template>
