<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import CallToAsk from '../../case/centre/CallToAsk.vue'
import { caseTitle } from '../../district/caseTitle'
import Actions from '../../steps/Actions.vue'
import { t } from './words'

/** An open question: the dispatcher enters an answer that was given by phone, or goes on without one. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [] }>()

const STEPS = ['answer_question', 'resume_triage']
const view = useQuery(() => url('/cases/{case_id}', { case_id: props.id })).data
const actions = computed(() => view.value?.actions?.filter(({ step }) => STEPS.includes(step)))
</script>

<template>
  <template v-if="view">
    <p>{{ caseTitle(view.text, view) }}</p>
    <p>
      <strong>{{ t.question }}</strong>
      {{ view.question }}
    </p>
    <CallToAsk :view="view" />
    <Actions :view="{ ...view, actions }" @done="emit('done')" />
  </template>
</template>

<style scoped>
p {
  white-space: pre-wrap;
}
</style>
