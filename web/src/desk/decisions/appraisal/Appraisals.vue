<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../../api/client'
import { useListQuery } from '../../../api/listQuery'
import { useCustomQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import SelectField from '../../../forms/SelectField.vue'
import { formatFullDate } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import Listing from '../../../ui/Listing.vue'
import Appraisal from './Appraisal.vue'
import { t } from './words'

/** Lets a supervisor or the district choose one of a community's assemblies, and record its appraisal. */
const { community } = defineProps<{ community: string }>()

const MAX_ASSEMBLIES = 100
const assembliesQuery = useListQuery(url('/assemblies', { community }), MAX_ASSEMBLIES)
const options = computed(() =>
  (assembliesQuery.data.value?.items ?? [])
    .filter(({ state, published_at }) => published_at || ['open', 'closed'].includes(state))
    .map(each => ({ value: each.assembly_id, label: `${each.title} · ${formatFullDate(each.held_at)}` })),
)
const chosen = ref('')
const assemblyQuery = useCustomQuery(() => `appraisal ${chosen.value}`, {
  ask: async () => (chosen.value ? api.get(url('/assemblies/{assembly_id}', { assembly_id: chosen.value })) : null),
})
const assembly = assemblyQuery.data
</script>

<template>
  <Listing :query="assembliesQuery" :empty="!options.length" :empty-text="t.noAssembly">
    <div class="stack">
      <SelectField v-model="chosen" name="assembly_id" :label="t.assembly" :options="options">
        <option value="" disabled>{{ t.choose }}</option>
      </SelectField>
      <Appraisal
        v-if="assembly?.assembly_id === chosen"
        :key="chosen"
        :assembly="assembly"
        :refresh="assemblyQuery.refresh"
        can-record
      />
      <ErrorMessage :error="assemblyQuery.error.value?.message" />
    </div>
  </Listing>
</template>
