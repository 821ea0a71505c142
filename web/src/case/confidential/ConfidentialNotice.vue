<script setup lang="ts">
import { computed } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { findCategoryServing } from '../../district/categories'
import { nameOfCategory } from '../../district/categoryName'
import { t } from './words'

/** Says who can read a confidential case, and shows its redacted version. */
const props = defineProps<{ view: CaseView }>()
const isComplaint = computed(() => props.view.restriction?.procedure === 'complaint')
const readers = computed(() => (isComplaint.value ? t.complaintReaders : t.readers))
const complaintCategory = computed(() => nameOfCategory({ category: findCategoryServing('staff_complaint') }))
</script>

<template>
  <section class="confidential card" :aria-label="t.confidential">
    <p>
      <strong>{{ isComplaint ? t.complaint : t.confidential }}</strong>
      {{ view.withheld ? t.withheld : readers }}
    </p>
    <p v-if="isComplaint && allows(view, 'classify')">{{ t.staysComplaint(complaintCategory) }}</p>
    <div v-if="view.redaction">
      <p class="soft">{{ isComplaint ? t.complaintRedaction : t.redaction }}</p>
      <p class="redaction">{{ view.redaction.text }}</p>
      <p class="soft">{{ t.passedOn(!!view.redaction.place, view.redaction.files?.length ?? 0) }}</p>
    </div>
    <p v-else-if="!view.withheld">{{ t.noRedaction }}</p>
    <slot />
  </section>
</template>

<style scoped>
.confidential {
  justify-items: start;
  gap: var(--gap-2);
  background: var(--river-pale);
}
.redaction {
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
