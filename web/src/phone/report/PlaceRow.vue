<script setup lang="ts">
import { MapPin } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import FormField from '../../forms/FormField.vue'
import { isElder } from '../../ui/elder'
import ItemRow from '../../ui/ItemRow.vue'
import { words } from '../../words/words'
import { useReport } from './state'
import { describePlace } from './placeSummary'
import { t } from './words'

// Where the report will go, and why there. The row unfolds into the controls that change it.

const PlaceDetails = defineAsyncComponent(() => import('./PlaceDetails.vue'))

const report = useReport()
const isOpen = ref(false)
const summary = computed(() => describePlace(report))
const action = computed(() => {
  if (isOpen.value) return t.fold
  return report.hasPlace.value ? words.change : t.choose
})
watch(
  () => report.form.fieldErrors.place,
  error => {
    if (error) isOpen.value = true
  },
)
</script>

<template>
  <FormField name="place" label="" class="place">
    <ItemRow
      id="place-row"
      :icon="isElder ? undefined : MapPin"
      :title="isOpen && report.values.grid ? words.whereIsIt : summary.title"
      :facts="[summary.note]"
      :aria-expanded="isOpen"
      aria-live="polite"
      @click="isOpen = !isOpen"
    >
      <span class="action">{{ action }}</span>
    </ItemRow>
    <PlaceDetails :is-open="isOpen" />
  </FormField>
</template>

<style scoped>
.place {
  gap: 0;
  grid-template-columns: minmax(0, 1fr);
}
.place > :deep(.fault) {
  padding: 0 var(--gap-4) var(--gap-3);
}
.action {
  flex: none;
  color: var(--river);
}
</style>
