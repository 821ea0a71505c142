<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { OpenDanger } from '../../api/types'
import { byCertainty, certaintyOf } from '../../ui/danger/certainty'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import { usePause } from '../../ui/pause'
import { t } from './words'

/** Dangers that guests reported beyond the daily limit, grouped by text and grid. */
const props = defineProps<{ dangers: OpenDanger[]; nameOf: (code: string) => string }>()

const groups = computed(() => {
  const groupsByKey = new Map<string, OpenDanger[]>()
  for (const each of props.dangers) {
    const key = [each.grid, each.text.replace(/\d+/g, '')].join()
    groupsByKey.set(key, [...(groupsByKey.get(key) ?? []), each])
  }
  // Among equally certain groups, the smallest come first: a unique report is the likeliest to be real.
  return [...groupsByKey.values()].sort((a, b) => byCertainty(a[0]!, b[0]!) || a.length - b.length)
})
const sending = useAction()
const dismissedCount = ref(0)
const { isPaused, pause } = usePause()
// The next row moves under the pointer when one is answered.
watch(
  () => props.dangers.length,
  (count, previousCount) => {
    if (count < previousCount) pause()
  },
)

const answerAll = (dangers: OpenDanger[], step: 'confirmation' | 'dismissal') =>
  sending.run(async () => {
    dismissedCount.value = 0
    try {
      for (const each of dangers) {
        await api.post(url(`/cases/{case_id}/danger/${step}`, each), {}, { keepalive: true })
        if (step === 'dismissal') dismissedCount.value += 1
      }
    } finally {
      refreshAll()
    }
  })
</script>

<template>
  <section class="flood" :aria-label="t.flood">
    <h2>{{ t.flood }} · {{ dangers.length }}</h2>
    <p>{{ t.floodHow }}</p>
    <ul>
      <li v-for="group in groups" :key="group[0]!.case_id" class="wrap">
        <DangerLabel :certainty="certaintyOf(group[0]!)" />
        <a :href="`/cases/${group[0]!.case_id}`">{{ group[0]!.text || t.noWords }}</a>
        <span>{{ nameOf(group[0]!.grid) }} {{ group[0]!.address }} · {{ t.reports(group.length) }}</span>
        <button
          type="button"
          class="button"
          :disabled="sending.busy || isPaused"
          @click="answerAll(group.slice(0, 1), 'confirmation')"
        >
          {{ t.confirm }}
        </button>
        <button
          type="button"
          class="button"
          :disabled="sending.busy || isPaused"
          @click="answerAll(group, 'dismissal')"
        >
          {{ t.dismiss }}
        </button>
      </li>
    </ul>
    <button
      v-if="groups.length > 1"
      type="button"
      class="button"
      :disabled="sending.busy || isPaused"
      @click="answerAll(dangers, 'dismissal')"
    >
      {{ t.dismissAll }}
    </button>
    <p v-if="sending.error" class="fault" role="alert">{{ sending.error }}</p>
    <p v-else-if="dismissedCount" role="status">{{ t.dismissedSome(dismissedCount) }}</p>
  </section>
</template>

<style scoped>
.flood {
  display: grid;
  justify-items: start;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--gap-4);
  border-left: 6px solid var(--lantern);
  background: var(--lantern-pale);
}
ul {
  width: 100%;
  max-height: 12rem;
  overflow: auto;
}
li {
  padding-block: var(--gap-1);
}
a {
  flex: 1 1 12rem;
  overflow-wrap: anywhere;
}
</style>
