<script setup lang="ts">
import { useAction, errorMessage } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { UnmergeCaseLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { MergedReport } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** 撤销并案 of several reports with one reason. One that is refused does not hold up the others. */
const props = defineProps<{ of: string; reports: MergedReport[] }>()
const emit = defineEmits<{ done: [caseIds: string[]] }>()

const form = draft(`unmerge ${props.of}`, { reason: '' }, [])
const { fields } = form
const sending = useAction()

const send = () =>
  sending.run(async () => {
    const [reports, body] = [props.reports, { reason: fields.value.reason }]
    const done: string[] = []
    // A report that came with another selected one leaves with it, and stays merged into it.
    const direct = reports.filter(each => !reports.some(other => other.case_id === each.master_id))
    for (const each of direct) {
      try {
        await api.post(url('/cases/{case_id}/separation', { case_id: each.case_id }), body)
        done.push(each.case_id)
      } catch (error) {
        sending.error = `${each.number} ${errorMessage(error)}`
      }
    }
    if (done.length === direct.length) form.clear()
    emit('done', done)
    refreshAll()
  })
</script>

<template>
  <form class="stack" @submit.prevent="send">
    <div class="field">
      <label for="unmerge-reason">{{ t.oneReason }}</label>
      <textarea id="unmerge-reason" v-model.trim="fields.reason" class="input" :readonly="sending.busy" v-bind="UnmergeCaseLimits.reason" required />
      <p class="soft">{{ t.severalHow }}</p>
    </div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.takeOutSeveral(reports.length) }}</button>
  </form>
</template>
