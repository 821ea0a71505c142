<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../api/client'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { useSearch } from '../api/search'
import type { CaseSummary } from '../api/types'
import { caseTitle } from '../district/caseTitle'
import ErrorMessage from '../ui/ErrorMessage.vue'
import SearchField from '../ui/SearchField.vue'
import { caseStateLabel } from './caseState'
import { differences, rankMergeTargets } from './merging'
import { t } from './words'

/** Selects the open case to merge into, by number or text. `except` is the case being merged. */
const props = defineProps<{ id: string; except: string | undefined }>()
const selectedId = defineModel<string>({ required: true })
const emit = defineEmits<{ found: [main: CaseSummary] }>()

const MAX_SHOWN = 6
/** The limit is high because one incident can have dozens of new reports. */
const SEARCH_LIMIT = 100

const query = ref('')
const { data: results, error } = useSearch(
  () => query.value,
  q => api.post('/cases/table', { q, related: true, open: true, limit: SEARCH_LIMIT }),
)
const candidates = computed(() => rankMergeTargets(results.value?.items ?? [], props.except).slice(0, MAX_SHOWN))
const currentCase = useQuery(() => url('/cases/{case_id}', { case_id: props.except! })).data
const mismatches = computed(() => {
  const main = candidates.value.find(({ case_id }) => case_id === selectedId.value)
  return main && currentCase.value ? differences(main, [currentCase.value]) : []
})
</script>

<template>
  <div class="cases">
    <!-- The surrounding field's label names this input. -->
    <SearchField
      :id="id"
      v-model="query"
      :label="t.findCase"
      :aria-label="null"
      autocomplete="off"
      @keydown.enter.prevent
    />
    <label
      v-for="candidate in candidates"
      :key="candidate.case_id"
      :class="{ checked: candidate.case_id === selectedId }"
    >
      <input
        v-model="selectedId"
        type="radio"
        :name="id"
        :value="candidate.case_id"
        @change="emit('found', candidate)"
      />
      <span>
        {{ caseTitle(candidate.excerpt, candidate) }}
        <small class="soft">
          {{ [candidate.number, candidate.address, caseStateLabel(candidate)].filter(Boolean).join(' · ') }}
        </small>
      </span>
    </label>
    <p v-for="difference in mismatches" :key="difference" class="notice late" role="alert">
      {{ t.differs[difference] }}
    </p>
    <p v-if="results && !candidates.length" class="soft" role="status">{{ t.noCase }}</p>
    <ErrorMessage :error="error" />
  </div>
</template>

<style scoped>
.cases {
  display: grid;
  gap: var(--gap-2);
}
.cases > .input {
  margin-top: 0;
}
label {
  display: flex;
  align-items: baseline;
  gap: var(--gap-3);
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  cursor: pointer;
}
label:hover,
label.checked {
  background: var(--river-pale);
}
small {
  display: block;
}
</style>
