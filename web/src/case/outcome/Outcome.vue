<script setup lang="ts">
import { watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseView } from '../../api/types'
import OutcomeAnswer from './OutcomeAnswer.vue'
import SharedResult from './SharedResult.vue'
import { t } from './words'

/** On a merged case, the result and its reporter's answer. On a main case, the form for that result. */
const props = defineProps<{ view: CaseView; readOnly?: boolean }>()

const { data: outcome, refresh } = useQuery(() => url('/cases/{case_id}/outcome', props.view))
watch(
  () => props.view.version,
  () => void refresh(),
)
</script>

<template>
  <SharedResult
    v-if="outcome?.actions?.includes('share_result')"
    :case-id="view.case_id"
    :text="outcome.result ?? ''"
  />
  <section v-else-if="outcome?.finished_at" class="card stack" :aria-label="t.title">
    <h2>{{ t.title }}</h2>
    <OutcomeAnswer
      :case-id="view.case_id"
      :outcome="readOnly ? { ...outcome, actions: [] } : outcome"
      :is-own="!!view.mine"
      :has-caller="!view.anonymous"
    />
  </section>
</template>
