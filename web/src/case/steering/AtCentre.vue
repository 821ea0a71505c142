<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { read, refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { ReportCentreProgressLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { draft } from '../../forms/legacyDraft'
import { hasRole } from '../../session/session'
import { isPast } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import './demands.css'
import { endOf } from './marks'
import { authorOf } from './supervision'
import { t } from './words'

/** What the guidance centre was told and has answered while no department had the case. An order may have `shown` the instruction. */
const props = defineProps<{ of: string; shown: boolean }>()

const found = read(() => url('/cases/{case_id}/supervision', { case_id: props.of }), { canWait: true }).answer
const given = computed(() => found.value?.items[0])
const entries = computed(() =>
  (given.value?.entries ?? []).filter(({ text, due_on }) => {
    const isLatest = text === given.value?.text && due_on === given.value.due_on
    return !(isLatest && (props.shown || given.value?.at_centre))
  }),
)
const instruction = computed(() =>
  given.value?.entries.filter(({ text, due_on }) => due_on && text === given.value?.text).pop(),
)
const isLate = computed(() => isPast(endOf(given.value?.due_on ?? '')))
const form = draft(`progress ${props.of}`, { text: '' }, [])
const fields = form.fields
const sending = useAction()

async function report() {
  const text = fields.value.text.trim()
  if (!text) return void (sending.error = t.writeFirst)
  await sending.run(async () => {
    await api.post(url('/cases/{case_id}/supervision/progress', { case_id: props.of }), { text })
    form.clear()
    refreshAll()
  })
}
</script>

<template>
  <section v-if="given && (given.at_centre || entries.length)" class="demands" :class="{ past: !given.at_centre }" :aria-label="t.atCentre">
    <template v-if="given.at_centre && !shown">
      <strong>{{ (isLate ? t.supervisedLate : t.supervised)(formatFullDate(given.due_on)) }}</strong>
      <p>{{ given.text }}</p>
      <p v-if="instruction">{{ t.given(authorOf(instruction), formatDateTime(instruction.at)) }}</p>
    </template>
    <p v-if="given.at_centre">{{ t.centreAnswers }}</p>
    <p v-for="(each, index) in entries" :key="index">{{ each.due_on ? t.earlier(authorOf(each), formatDateTime(each.at), formatFullDate(each.due_on)) : t.progress(authorOf(each), formatDateTime(each.at)) }}{{ each.text }}</p>
    <p v-if="given.ended_at">{{ t.endedAt(formatDateTime(given.ended_at)) }}</p>
    <form v-if="given.at_centre && hasRole('dispatcher')" class="unprinted" novalidate @submit.prevent="report">
      <div class="field">
        <label for="centre-progress">{{ t.newProgress }}</label>
        <textarea id="centre-progress" v-model="fields.text" class="input" :readonly="sending.busy" rows="2" v-bind="ReportCentreProgressLimits.text" />
      </div>
      <ErrorMessage :error="sending.error" />
      <button class="button" :disabled="sending.busy">{{ t.report }}</button>
    </form>
  </section>
</template>

<style scoped>
.past {
  padding: 0;
  background: none;
}
</style>
