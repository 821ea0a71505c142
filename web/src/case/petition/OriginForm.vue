<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { useSearch } from '../../api/search'
import type { ProceedingView } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import SearchField from '../../ui/SearchField.vue'
import { t } from './words'

/** Chooses the dispute from which a petition arose, or none. */
const props = defineProps<{ view: ProceedingView }>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const MAX_SHOWN = 6
const SEARCH_LIMIT = 100
const NONE = 'none'

const form = useForm({ draft: false, initial: { origin: '' } })
const query = ref('')
const { data: results, error } = useSearch(
  () => query.value,
  q => api.post('/cases/table', { q, limit: SEARCH_LIMIT }),
)
const disputes = computed(() =>
  (results.value?.items ?? [])
    .filter(({ traits }) => traits?.procedure === 'dispute')
    .slice(0, MAX_SHOWN)
    .map(each => ({ value: each.case_id, label: `${each.number} ${caseTitle(each.excerpt, each)}` })),
)

async function link() {
  const { origin } = form.values
  const body = { origin_case_id: origin === NONE ? null : origin }
  await form.post(url('/cases/{case_id}/petition/origin', { case_id: props.view.case_id }), body)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="link" :submit-label="t.save" @cancel="emit('cancel')">
    <SearchField v-model="query" :label="t.findDispute" autocomplete="off" @keydown.enter.prevent />
    <p v-if="results && !disputes.length" class="soft" role="status">{{ t.nothingFound }}</p>
    <ErrorMessage :error="error" />
    <ChoiceField
      v-model="form.values.origin"
      name="origin_case_id"
      :label="t.dispute"
      :hint="t.linkHint"
      :options="[...disputes, { value: NONE, label: t.noDispute }]"
      required
    />
  </AppForm>
</template>
