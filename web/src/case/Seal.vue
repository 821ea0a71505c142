<script setup lang="ts">
import { ref, watch } from 'vue'
import { read } from '../api/answers'
import { url } from '../api/routes'
import { formatDate } from '../time/format'
import AfterSealing from './erasure/AfterSealing.vue'
import { t } from './words'

/** The seal of an archived case, computed again here, and how anybody else can check it. */
const props = defineProps<{ of: string }>()

const seal = read(() => url('/cases/{case_id}/seal', { case_id: props.of })).answer
/** Null where the browser computes no hashes, as without TLS. */
const holds = ref<boolean | null>(null)

const hex = (bytes: ArrayBuffer): string =>
  [...new Uint8Array(bytes)].map(byte => byte.toString(16).padStart(2, '0')).join('')

watch(seal, async found => {
  if (!found || !crypto.subtle) return
  // Sorted keys and no blanks, as RFC 8785 wants it.
  const { case_id, commitments, number } = found
  const sealed = new TextEncoder().encode(`\0${JSON.stringify({ case_id, commitments, number })}`)
  holds.value = hex(await crypto.subtle.digest('SHA-256', sealed)) === found.seal
})
</script>

<template>
  <section v-if="seal">
    <h2>{{ t.seal }}</h2>
    <p>{{ t.sealed(formatDate(seal.sealed_at), seal.commitments.length) }}</p>
    <p><code>{{ seal.seal }}</code></p>
    <p v-if="holds !== null" :class="holds ? 'right' : 'fault'" role="status">{{ holds ? t.sealHolds : t.sealDiffers }}</p>
    <AfterSealing :seal="seal" />
    <p class="soft">{{ t.sealHow }}{{ t.sealPublic }}</p>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-2);
}
code {
  overflow-wrap: anywhere;
  font: var(--size-s) / 1.6 ui-monospace, Menlo, Consolas, monospace;
}
.right {
  color: var(--river);
  font-weight: 600;
}
</style>
