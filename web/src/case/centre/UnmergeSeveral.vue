<script setup lang="ts">
import { errorMessage } from '../../api/action'
import { UnmergeCaseLimits } from '../../api/lengths'
import { refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { MergedReport } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** 撤销并案: unmerges several reports with one reason. A refusal of one does not stop the others. */
const props = defineProps<{ caseId: string; reports: MergedReport[] }>()
const emit = defineEmits<{ done: [caseIds: string[]] }>()

const form = useForm({ draft: `unmerge ${props.caseId}`, initial: { reason: '' } })

async function unmerge() {
  const { reports } = props
  const unmergedIds: string[] = []
  let lastError = ''
  // A report that was merged into another selected report stays merged into that one.
  const topLevel = reports.filter(report => !reports.some(other => other.case_id === report.master_id))
  for (const { case_id, number } of topLevel) {
    try {
      await form.post(url('/cases/{case_id}/separation', { case_id }), { reason: form.values.reason.trim() })
      unmergedIds.push(case_id)
    } catch (error) {
      lastError = `${number} ${errorMessage(error)}`
    }
  }
  emit('done', unmergedIds)
  refreshAll()
  if (lastError) throw new Error(lastError)
}
</script>

<template>
  <AppForm :form="form" :action="unmerge" :submit-label="t.takeOutSeveral(reports.length)">
    <TextField
      id="unmerge-reason"
      v-model="form.values.reason"
      :label="t.oneReason"
      :hint="t.severalHow"
      rows="2"
      v-bind="UnmergeCaseLimits.reason"
      required
    />
  </AppForm>
</template>
