<script setup lang="ts">
import { ref, watch } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { formatDate } from '../time/format'
import AfterSealing from './erasure/AfterSealing.vue'
import { t } from './words'

/** Shows an archived case's seal, and verifies it in the browser. */
const props = defineProps<{ caseId: string }>()

const seal = useQuery(() => url('/cases/{case_id}/seal', { case_id: props.caseId })).data
/** Null if the browser cannot compute hashes, as over plain HTTP. */
const isValid = ref<boolean | null>(null)

const toHex = (bytes: ArrayBuffer): string =>
  [...new Uint8Array(bytes)].map(byte => byte.toString(16).padStart(2, '0')).join('')

watch(seal, async loaded => {
  if (!loaded || !crypto.subtle) return
  // Canonical JSON (RFC 8785): sorted keys, no whitespace.
  const { case_id, commitments, number } = loaded
  const sealed = new TextEncoder().encode(`\0${JSON.stringify({ case_id, commitments, number })}`)
  isValid.value = toHex(await crypto.subtle.digest('SHA-256', sealed)) === loaded.seal
})
</script>

<template>
  <section v-if="seal">
    <h2>{{ t.seal }}</h2>
    <p>{{ t.sealed(formatDate(seal.sealed_at), seal.commitments.length) }}</p>
    <p>
      <code>{{ seal.seal }}</code>
    </p>
    <p v-if="isValid !== null" :class="isValid ? 'right' : 'fault'" role="status">
      {{ isValid ? t.sealHolds : t.sealDiffers }}
    </p>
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
  font:
    var(--size-s) / 1.6 ui-monospace,
    Menlo,
    Consolas,
    monospace;
}
.right {
  color: var(--river);
  font-weight: 600;
}
</style>
