<script setup lang="ts">
import { watch } from 'vue'
import { after, before, staff } from '../../../../services/intake/suggestion/accusations.json'
import type { ReportCase } from '../../api/types'
import { t } from './words'

/** Whether a report is a complaint about staff. Words that read like one tick the box, which can be unticked again. */
const props = defineProps<{ text: string }>()
const isComplaint = defineModel<boolean>()
const accused = defineModel<ReportCase['accused_role']>('accused', { default: null })

const ACCUSATION = new RegExp(`${before}(?:${staff})|(?:${staff})${after}`, 'i')
watch(
  () => ACCUSATION.test(props.text),
  accuses => accuses && (isComplaint.value = true),
)
</script>

<template>
  <div class="field">
    <label class="tick"><input v-model="isComplaint" type="checkbox"><span>{{ t.complaint }}<small v-if="isComplaint" class="soft" role="status">{{ t.how }}</small></span></label>
    <template v-if="isComplaint">
      <label for="accused">{{ t.who }}</label>
      <select id="accused" v-model="accused" class="input">
        <option :value="null">{{ t.local }}</option>
        <option v-for="(name, role) in t.roles" :key="role" :value="role">{{ name }}</option>
      </select>
    </template>
  </div>
</template>
