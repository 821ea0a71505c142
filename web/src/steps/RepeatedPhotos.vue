<script setup lang="ts">
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { shallowRef, watchEffect } from 'vue'
import { read } from '../api/answers'
import { url } from '../api/routes'
import type { MediaFile } from '../storage/store'
import { bytesOf } from '../storage/store'
import { t } from './words'

/** Warns of photos that an earlier cycle has handed in. The order's list of files is stored, so it needs no network. */
const props = defineProps<{ shots: MediaFile[]; orderId: string; cycle: number }>()
const evidence = read(() => url('/department/orders/{order_id}/evidence', { order_id: props.orderId })).answer
const warnings = shallowRef<string[]>([])

async function hashOf({ key, type, bytes }: MediaFile): Promise<string> {
  const content = type.startsWith('image/') && (bytes ?? (await bytesOf(key))?.bytes)
  return content ? bytesToHex(sha256(new Uint8Array(content))) : ''
}

watchEffect(async onCleanup => {
  let isOutdated = false
  onCleanup(() => (isOutdated = true))
  const files = evidence.value?.items.filter(({ stage, cycle }) => stage === 'result' && cycle < props.cycle) ?? []
  const hashes = files.length ? await Promise.all(props.shots.map(hashOf)) : []
  if (isOutdated) return
  warnings.value = hashes.flatMap((hash, index) => {
    const same = files.find(file => file.original_sha256 === hash)
    return same ? [t.repeatedPhoto(index + 1, same.cycle)] : []
  })
})
</script>

<template>
  <p v-for="each in warnings" :key="each" class="fault" role="alert">{{ each }}</p>
</template>
