<script setup lang="ts">
import { t } from '../words'
import { objectionDraft } from './objectionDraft'

/** The words of an objection that were still unsent when the result passed its check. */
const props = defineProps<{ of: string }>()
const emit = defineEmits<{ taken: [text: string] }>()
const { fields } = objectionDraft(props.of)

function take() {
  emit('taken', fields.value.text)
  fields.value = { text: '', isOpen: false }
}
</script>

<template>
  <button v-if="fields.text" type="button" class="button" @click="take">{{ t.useUnsent(fields.text) }}</button>
</template>
