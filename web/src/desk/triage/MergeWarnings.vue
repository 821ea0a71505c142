<script setup lang="ts">
import type { TriageItem } from '../../api/types'
import { caseTitle } from '../../district/title'
import type { Difference } from '../../steps/merging'
import { t as ofForms } from '../../steps/words'
import { t } from './words'

/** What a dispatcher must know before a merge: which reports it leaves out, and how the `merged` others differ. */
defineProps<{ why: Difference[]; leftOut: TriageItem[]; merged: number }>()
const emit = defineEmits<{ merge: [] }>()
</script>

<template>
  <div class="stack">
    <template v-if="leftOut.length">
      <p class="doubt" role="alert">{{ t.leftOut(leftOut.length) }}</p>
      <ul>
        <li v-for="each in leftOut" :key="each.case_id">{{ caseTitle(each.excerpt, each.category) }} <small class="soft">{{ each.number }}</small></li>
      </ul>
    </template>
    <p v-for="each in why" :key="each" class="doubt" role="alert">{{ ofForms.differs[each] }}</p>
    <button v-if="merged" type="button" class="button main" :autofocus="!why.length && !leftOut.length" @click="emit('merge')">{{ leftOut.length ? t.mergeOthers(merged) : t.mergeAnyway }}</button>
  </div>
</template>

<style scoped>
.doubt {
  padding: var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--seal-pale);
  color: var(--seal);
}
</style>
