<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { nameOfCode, readNames } from '../district/names'
import { t as pickerWords } from '../pickers/words'
import { categories } from '../session/session'
import type { StepValues } from './schema'
import { t } from './words'

/** Shows whether a category correction changes the lead department, and offers to keep the current one. */
const props = defineProps<{ caseId: string; lead: string; answers: StepValues }>()
const emit = defineEmits<{ keep: [lead: string] }>()

void readNames()
const orders = useQuery(() => url('/cases/{case_id}/orders', { case_id: props.caseId })).data
const isCurrentLeadDesignated = computed(() =>
  orders.value?.items.some(order => order.designated && order.department === props.lead),
)
const category = computed(() => categories.value.find(({ code }) => code === props.answers.category))
const goesToStreet = computed(() => !props.answers.lead && !!category.value?.street_leads)
/** A category of the guidance centre has no lead of its own, so the present one stays. */
const usualLead = computed(() => (category.value?.department === 'DDC' ? props.lead : category.value?.department))
const newLead = computed(() => (props.answers.lead as string) || usualLead.value)
</script>

<template>
  <p v-if="newLead === lead && !goesToStreet" class="soft" role="status">{{ t.leadStays(nameOfCode(lead)) }}</p>
  <div v-else-if="newLead" class="lead-change">
    <p role="status">
      <strong>
        {{ isCurrentLeadDesignated ? t.leadIsDesignated(nameOfCode(lead)) : '' }}
        {{ t.leadChanges(nameOfCode(lead), goesToStreet ? pickerWords.streetOffice : nameOfCode(newLead)) }}
      </strong>
    </p>
    <button type="button" class="button" @click="emit('keep', lead)">{{ t.keepLead }}</button>
  </div>
</template>

<style scoped>
.lead-change {
  display: grid;
  justify-items: start;
  gap: var(--gap-2);
  padding: var(--gap-3);
  border-left: 6px solid var(--lantern);
  background: var(--lantern-pale);
}
</style>
