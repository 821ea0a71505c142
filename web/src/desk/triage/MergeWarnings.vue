<script setup lang="ts">
import type { TriageItem } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import type { Difference } from '../../steps/merging'
import { t as stepWords } from '../../steps/words'
import { t } from './words'

/** Warns of dangers that a merge leaves out, and of differences from the main case. */
defineProps<{ differences: Difference[]; leftOut: TriageItem[]; outliers?: TriageItem[]; mergeCount: number }>()
const emit = defineEmits<{ merge: [] }>()
</script>

<template>
  <div class="stack">
    <template v-if="leftOut.length">
      <p class="fault" role="alert">{{ t.leftOut(leftOut.length) }}</p>
      <ul>
        <li v-for="each in leftOut" :key="each.case_id">
          {{ caseTitle(each.excerpt, each) }}
          <small class="soft">{{ each.number }}</small>
        </li>
      </ul>
    </template>
    <p v-for="each in differences" :key="each" class="fault" role="alert">{{ stepWords.differs[each] }}</p>
    <template v-if="outliers?.length">
      <p class="fault" role="alert">{{ t.checkOutliers }}</p>
      <ul>
        <li v-for="each in outliers" :key="each.case_id">{{ caseTitle(each.excerpt, each) }}</li>
      </ul>
    </template>
    <button
      v-if="mergeCount"
      type="button"
      class="button main"
      :autofocus="!differences.length && !leftOut.length && !outliers?.length"
      @click="emit('merge')"
    >
      {{ leftOut.length ? t.mergeOthers(mergeCount) : t.mergeAnyway }}
    </button>
  </div>
</template>
