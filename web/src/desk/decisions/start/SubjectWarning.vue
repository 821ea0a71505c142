<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { api } from '../../../api/client'
import type { SubjectView } from '../../../api/types'
import { nameOf } from '../../../words/words'
import { t } from './words'

/** Warns, while a question is typed, of the subjects that its notice would be marked with. */
const props = defineProps<{
  text: string
  subject: string | null
  /** Whether the form already follows the rules of a subject. */
  isMet?: (subject: SubjectView) => boolean
}>()

const PAUSE_MS = 400
const found = shallowRef<readonly SubjectView[]>([])
const shown = computed(() => found.value.filter(each => !props.isMet?.(each)))

watch(
  [() => props.text, () => props.subject],
  ([text, subject], _, onCleanup) => {
    let isCurrent = true
    const timer = setTimeout(async () => {
      const answer = await api.post('/topics/subjects/search', { text, subject }).catch(() => null)
      if (isCurrent && answer) found.value = answer.items
    }, PAUSE_MS)
    onCleanup(() => {
      isCurrent = false
      clearTimeout(timer)
    })
  },
  { immediate: true },
)
</script>

<template>
  <div v-if="shown.length" role="status">
    <p v-for="each in shown" :key="each.code" class="warning">{{ (each.hearing ? t.mayNeedHearing : t.mayNeedOwners)(nameOf(each)) }}</p>
    <p class="soft">{{ t.doubtedHow }}</p>
  </div>
</template>

<style scoped>
.warning {
  color: var(--lantern);
  font-weight: 600;
}
</style>
