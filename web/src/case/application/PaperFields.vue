<script setup lang="ts">
import ChoiceField from '../../forms/ChoiceField.vue'
import FormField from '../../forms/FormField.vue'
import FilePicker from '../../steps/FilePicker.vue'
import type { MediaFile } from '../../storage/store'
import { t } from './words'

/** The checklist of a service's papers, and their photos. */
defineProps<{ papers: string[]; label?: string }>()
const received = defineModel<string[]>({ required: true })
const files = defineModel<MediaFile[]>('files', { required: true })
</script>

<template>
  <ChoiceField
    v-if="papers.length"
    v-model="received"
    name="received"
    :label="label ?? t.received"
    :hint="t.receivedHint"
    :options="papers.map(value => ({ value, label: value }))"
    list
  />
  <FormField v-slot="{ control }" name="evidence" :label="t.photos" optional>
    <FilePicker :id="control.id" v-model="files" />
  </FormField>
</template>
