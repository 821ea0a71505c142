<script setup lang="ts">
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { shallowRef, watchEffect } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import type { MediaFile } from '../storage/store'
import { loadFileBytes } from '../storage/store'
import { t } from './words'

/** Warns about photos that were already submitted in an earlier cycle. Works offline, from the cached file list. */
const props = defineProps<{ shots: MediaFile[]; orderId: string; cycle: number }>()
const evidence = useQuery(() => url('/department/orders/{order_id}/evidence', { order_id: props.orderId })).data
const warnings = shallowRef<string[]>([])

async function hashPhoto({ key, type, bytes }: MediaFile): Promise<string> {
  const content = type.startsWith('image/') && (bytes ?? (await loadFileBytes(key))?.bytes)
  return content ? bytesToHex(sha256(new Uint8Array(content))) : ''
}

watchEffect(async onCleanup => {
  let isOutdated = false
  onCleanup(() => (isOutdated = true))
  const earlierResults =
    evidence.value?.items.filter(({ stage, cycle }) => stage === 'result' && cycle < props.cycle) ?? []
  const hashes = earlierResults.length ? await Promise.all(props.shots.map(hashPhoto)) : []
  if (isOutdated) return
  warnings.value = hashes.flatMap((hash, index) => {
    const duplicate = earlierResults.find(file => file.original_sha256 === hash)
    return duplicate ? [t.repeatedPhoto(index + 1, duplicate.cycle)] : []
  })
})
</script>

<template>
  <p v-for="warning in warnings" :key="warning" class="fault" role="alert">{{ warning }}</p>
</template>
