<script setup lang="ts">
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
import ChoiceField from '../../forms/ChoiceField.vue'
import SelectField from '../../forms/SelectField.vue'
import type { FilterValues } from './filter'
import { t } from './words'

/** A filter's conditions on approvals: a service, and whether residents are approved for it. */
const filter = defineModel<FilterValues>({ required: true })

const { data } = useQuery(() => '/catalogue', { canWait: true })
const services = computed(() => (data.value?.items ?? []).map(({ code, name }) => ({ value: code, label: name })))
const answers = computed(() => [
  { value: true, label: t.isApproved },
  { value: false, label: t.isNotApproved },
  { value: '', label: t.all },
])
watch(
  () => filter.value.service,
  service => {
    if (!service) filter.value.approved = ''
  },
)
</script>

<template>
  <div class="wrap approvals">
    <SelectField v-model="filter.service" name="service" :label="t.service" :options="services">
      <option value="">{{ t.noService }}</option>
    </SelectField>
    <ChoiceField v-if="filter.service" v-model="filter.approved" :label="t.columns.approved" :options="answers" />
  </div>
</template>

<style scoped>
.approvals {
  align-items: flex-end;
  margin-top: var(--gap-3);
}
.approvals > * {
  margin: 0;
}
</style>
