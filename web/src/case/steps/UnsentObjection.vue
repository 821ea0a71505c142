<script setup lang="ts">
import { t } from '../words'
import { objectionDraft } from './objectionDraft'

/** The words of an objection that were still unsent when the result passed its check. */
const props = defineProps<{ of: string }>()
const emit = defineEmits<{ taken: [text: string] }>()
const { values } = objectionDraft(props.of)

function take() {
  emit('taken', values.text)
  Object.assign(values, { text: '', isOpen: false })
}
</script>

<template>
  <button v-if="values.text" type="button" class="button" @click="take">{{ t.useUnsent(values.text) }}</button>
</template>
