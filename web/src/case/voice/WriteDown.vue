<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { AddTextLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
import { uuid } from '../../lib/uuid'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** The line that staff write for a report's recordings, until somebody has. */
const props = defineProps<{ view: CaseView }>()
const emit = defineEmits<{ done: [] }>()

const isNeeded = computed(
  () =>
    !props.view.mine &&
    allows(props.view, 'add_text') &&
    !props.view.additions?.some(({ role }) => role !== 'reporter'),
)
const id = `heard-${uuid()}`
const form = draft(`heard ${props.view.case_id}`, { text: '' }, [])
const { fields } = form
const sending = useAction()

function save() {
  const text = fields.value.text.trim()
  if (!text) return void (sending.error = t.needsLine)
  void sending.run(async () => {
    await api.post(url('/cases/{case_id}/additions', props.view), { text }, { key: form.key() })
    form.clear()
    refreshAll()
    emit('done')
  })
}
</script>

<template>
  <form v-if="isNeeded" class="field unprinted" novalidate @submit.prevent="save">
    <label :for="id">{{ t.line }}</label>
    <p class="soft">{{ view.confidential ? t.lineHowConfidential : t.lineHow }}</p>
    <textarea :id="id" v-model="fields.text" class="input" :readonly="sending.busy" rows="2" v-bind="AddTextLimits.text" />
    <ErrorMessage :error="sending.error" />
    <p><button class="button" :disabled="sending.busy">{{ t.save }}</button></p>
  </form>
</template>
