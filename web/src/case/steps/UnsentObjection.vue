<script setup lang="ts">
import { t } from '../words'
import { useObjectionForm } from './objectionForm'

/** Offers to reuse the draft of an objection that was still unsent when the result passed its check. */
const props = defineProps<{ caseId: string }>()
const emit = defineEmits<{ taken: [text: string] }>()
const { values } = useObjectionForm(props.caseId)

function reuseDraft() {
  emit('taken', values.text)
  Object.assign(values, { text: '', isOpen: false })
}
</script>

<template>
  <button v-if="values.text" type="button" class="button" @click="reuseDraft">{{ t.useUnsent(values.text) }}</button>
</template>
