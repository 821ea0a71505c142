<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import type { CaseSummary } from '../../api/types'
import CaseField from '../../steps/CaseField.vue'
import { t as ofForms } from '../../steps/words'
import { t } from './words'

/** Finds a main case that is not among the similar ones. */
defineProps<{ except: string }>()
const emit = defineEmits<{ merge: [main: CaseSummary] }>()

const chosen = ref('')
const main = shallowRef<CaseSummary>()
onMounted(() => document.getElementById('main-case')?.focus())
</script>

<template>
  <form class="stack" @submit.prevent="main && emit('merge', main)">
    <div class="field">
      <label for="main-case">{{ ofForms.fields.master }}</label>
      <CaseField id="main-case" v-model="chosen" :except="except" @found="main = $event" />
    </div>
    <button class="button main" :disabled="!main">{{ t.mergeInto }}</button>
  </form>
</template>
