<script setup lang="ts">
import { ChevronRight, Ellipsis } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import type Recorder from '../../media/voice/Recorder.vue'
import { hasRole } from '../../session/session'
import { isElder } from '../../ui/elder'
import ItemRow from '../../ui/ItemRow.vue'
import { nameOf } from '../../words/words'
import { useReport } from './state'
import { t } from './words'

/** 其他情况: rarely needed options. It unfolds by itself when one of them changes where the report goes. */
defineProps<{ recorder: InstanceType<typeof Recorder> | undefined }>()

const MoreOptions = defineAsyncComponent(() => import('./more/MoreOptions.vue'))

const { values, category, isCategoryClosed, isSettled, isSecret } = useReport()
const isOpen = ref(false)
const needsAttention = computed(
  () =>
    values.complaint ||
    values.forOther ||
    isSettled.value ||
    isCategoryClosed.value ||
    (isElder.value && isSecret.value),
)
watch(
  needsAttention,
  isNeeded => {
    if (isNeeded) isOpen.value = true
  },
  { immediate: true },
)

const contents = computed(() => {
  if (isElder.value) return t.moreForElders
  return nameOf(category.value) || (hasRole('grid_worker') ? t.moreForWorkers : t.moreForResidents)
})
</script>

<template>
  <div>
    <ItemRow
      id="more-row"
      :icon="isElder ? undefined : Ellipsis"
      :title="t.more"
      :facts="[!isOpen && contents]"
      :aria-expanded="isOpen"
      @click="isOpen = !isOpen"
    >
      <ChevronRight class="chevron" />
    </ItemRow>
    <MoreOptions :is-open="isOpen" :recorder="recorder" />
  </div>
</template>

<style scoped>
.chevron {
  color: var(--ink-soft);
}
[aria-expanded='true'] .chevron {
  transform: rotate(90deg);
}
</style>
