<script setup lang="ts">
import { computed } from 'vue'
import { errorMessage } from '../../api/action'
import { AddNoteLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { TableRow } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { departments } from '../../district/names'
import CategoryField from '../../pickers/CategoryField.vue'
import FindField from '../../pickers/FindField.vue'
import { toDepartmentItems } from '../../pickers/items'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { runConcurrently } from '../../lib/async'
import { classifiedFirst, differences } from '../../steps/merging'
import { t as stepWords } from '../../steps/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

export type BulkStep = keyof typeof t.steps
export type ErrorsByCase = Map<string, string>

/** Applies one step to all selected cases, and reports those for which it failed. */
const { step, rows, onDone } = defineProps<{
  step: BulkStep
  rows: TableRow[]
  /** A prop, because an event would be dropped if the dialog were closed while sending. */
  onDone: (errors: ErrorsByCase, message: string) => void
}>()

const BATCH_SIZE = 100
const isHandOver = step === 'handOver'
const form = useForm({ draft: isHandOver && 'bulk-hand-over', initial: { category: '', lead: '', to: '', note: '' } })
const { values } = form
const colleaguesUrl = url('/cases/{case_id}/colleagues', rows[0]!)
const colleaguesQuery = isHandOver ? useQuery(() => colleaguesUrl) : undefined
/** In a merge, the case that the others are merged into. */
const mainCase = computed(() => (step === 'merge' ? classifiedFirst(rows, undefined)[0] : undefined))
const targets = computed(() => rows.filter(row => row !== mainCase.value))

async function sendInBatches(bulkStep: Exclude<BulkStep, 'handOver'>, cases: TableRow[]): Promise<ErrorsByCase> {
  const fieldsByStep = {
    merge: { master: mainCase.value?.case_id ?? '' },
    classify: { category: values.category, lead: values.lead || null },
    archive: {},
  }
  const errors: ErrorsByCase = new Map()
  for (let start = 0; start < cases.length; start += BATCH_SIZE) {
    const items = cases.slice(start, start + BATCH_SIZE).map(({ case_id }) => ({ case_id, ...fieldsByStep[bulkStep] }))
    const results = await form.post('/cases/bulk', { step: bulkStep, items })
    for (const { case_id: id, problem } of results.items)
      if (problem) errors.set(id, [problem.title, problem.detail].filter(Boolean).join(' '))
  }
  return errors
}

async function handOver(cases: TableRow[]): Promise<ErrorsByCase> {
  const body = { text: values.note, to: values.to }
  const failures = await runConcurrently(cases, row => form.post(url('/cases/{case_id}/notes', row), body))
  return new Map([...failures].map(([row, error]) => [row.case_id, errorMessage(error)]))
}

async function submit() {
  const cases = targets.value
  const errors = step === 'handOver' ? await handOver(cases) : await sendInBatches(step, cases)
  onDone(errors, t.done(t.steps[step], cases.length - errors.size, errors.size))
  // Keep the draft for retrying the cases that failed.
  return !errors.size
}
</script>

<template>
  <AppForm :form="form" :action="submit">
    <template v-if="mainCase">
      <p>{{ t.mergeInto(targets.length, mainCase.number) }}</p>
      <blockquote>{{ caseTitle(mainCase.excerpt, mainCase) }}</blockquote>
      <p v-if="mainCase.address">{{ mainCase.address }}</p>
      <p v-for="difference in differences(mainCase, targets)" :key="difference" class="fault">
        {{ stepWords.differs[difference] }}
      </p>
    </template>
    <p v-else>{{ t.selected(rows.length) }}</p>
    <template v-if="step === 'classify'">
      <CategoryField v-model="values.category" :label="t.columns.category" required autofocus />
      <FindField
        v-model="values.lead"
        :label="t.columns.department"
        :items="toDepartmentItems(departments.filter(item => !item.removed))"
        :none="t.usualLead"
      />
    </template>
    <template v-if="colleaguesQuery">
      <SelectField
        v-model="values.to"
        :label="t.colleague"
        :options="colleaguesQuery.data.value?.items.map(item => ({ value: item.account_id, label: item.name }))"
        required
        autofocus
      />
      <ErrorMessage v-if="colleaguesQuery.error.value" :error="errorMessage(colleaguesQuery.error.value)" />
      <TextField v-model="values.note" :label="t.note" rows="3" v-bind="AddNoteLimits.text" required />
    </template>
    <p v-if="step === 'archive'" class="soft">{{ t.archiveHow }}</p>
    <button class="button main" :disabled="form.busy" :autofocus="step === 'merge'">{{ t.steps[step] }}</button>
  </AppForm>
</template>
