<script setup lang="ts">
import { watch } from 'vue'
import { after, before, staff } from '../../../../services/intake/suggestion/accusations.json'
import type { ReportCase } from '../../api/types'
import CheckboxField from '../../forms/CheckboxField.vue'
import SelectField from '../../forms/SelectField.vue'
import { t } from './words'

/** Whether a report is a complaint about staff. An accusation in the text ticks the box, which can be unticked. */
const props = defineProps<{ text: string }>()
const isComplaint = defineModel<boolean>({ default: false })
const accused = defineModel<ReportCase['accused_role']>('accused', { default: null })

/** Matches a word for staff with an accusing phrase before or after it. */
const ACCUSATION = new RegExp(`${before}(?:${staff})|(?:${staff})${after}`, 'i')
watch(
  () => ACCUSATION.test(props.text),
  isAccusation => {
    if (isAccusation) isComplaint.value = true
  },
)
</script>

<template>
  <div class="field">
    <CheckboxField v-model="isComplaint" :label="t.complaint" />
    <template v-if="isComplaint">
      <p class="soft" role="status">{{ t.how }}</p>
      <SelectField id="accused" v-model="accused" :label="t.who" :options="t.roles">
        <option :value="null">{{ t.local }}</option>
      </SelectField>
    </template>
  </div>
</template>
