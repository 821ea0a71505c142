<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { TriageItem } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { unmergeableDangers, differences, suggestMainCase } from '../../steps/merging'
import { formatDateTime } from '../../time/format'
import MergeWarnings from './MergeWarnings.vue'
import { t } from './words'

/** The preview of merging selected reports into one of them, where another main case can be chosen and reports left out. */
const props = defineProps<{ reports: TriageItem[]; nameOf: (code: string) => string }>()
const emit = defineEmits<{ merge: [main: TriageItem, reports: TriageItem[]] }>()

const suggestedCategory = (report: TriageItem) => report.suggestions?.[0]?.category
const categoryCounts = new Map<string | undefined, number>()
for (const category of props.reports.map(suggestedCategory))
  if (category) categoryCounts.set(category, (categoryCounts.get(category) ?? 0) + 1)
const sameCategoryCount = (report: TriageItem): number => categoryCounts.get(suggestedCategory(report)) ?? 0
const largestCount = Math.max(0, ...categoryCounts.values())
/** The reports of the most common category, or all of them if no two share one. */
const mainCandidates = props.reports.filter(each => largestCount < 2 || sameCategoryCount(each) === largestCount)
const main = shallowRef(suggestMainCase(mainCandidates)!)
const checkedIds = ref(props.reports.map(each => each.case_id))
function isOutlier(report: TriageItem): boolean {
  const category = suggestedCategory(report)
  const mainCategory = suggestedCategory(main.value)
  return !!category && !!mainCategory && category !== mainCategory
}
/** All reports but the main one. Those of another category come first, the rarest on top. */
const others = computed(() =>
  props.reports
    .filter(each => each.case_id !== main.value.case_id)
    .sort(
      (one, other) =>
        Number(isOutlier(other)) - Number(isOutlier(one)) || sameCategoryCount(one) - sameCategoryCount(other),
    ),
)
const checkedReports = computed(() => others.value.filter(each => checkedIds.value.includes(each.case_id)))
const leftOut = computed(() => unmergeableDangers(main.value, checkedReports.value))
const reportsToMerge = computed(() => checkedReports.value.filter(each => !leftOut.value.includes(each)))
const formatPlaceAndTime = ({ grid, address, reported_at: at }: TriageItem): string =>
  [props.nameOf(grid), address, formatDateTime(at)].filter(Boolean).join(' · ')
</script>

<template>
  <div class="stack">
    <div :data-main="main.case_id" aria-live="polite">
      <h3>{{ t.intoMain(reportsToMerge.length, main.number) }}</h3>
      <blockquote tabindex="0">{{ main.text || caseTitle(main.excerpt, main) }}</blockquote>
      <p>{{ formatPlaceAndTime(main) }}</p>
    </div>
    <MergeWarnings
      :differences="differences(main, reportsToMerge)"
      :left-out="leftOut"
      :merge-count="reportsToMerge.length"
      @merge="emit('merge', main, reportsToMerge)"
    />
    <ul>
      <li v-for="each in others" :key="each.case_id">
        <label>
          <input v-model="checkedIds" type="checkbox" :value="each.case_id" />
          <span>
            {{ caseTitle(each.excerpt, each) }}
            <small class="soft">{{ formatPlaceAndTime(each) }}</small>
            <small v-if="isOutlier(each)" class="fault">
              {{ t.looksLike(nameOf(each.suggestions![0]!.category)) }}
            </small>
          </span>
        </label>
        <button type="button" class="button plain" @click="main = each">{{ t.makeMain }}</button>
      </li>
    </ul>
  </div>
</template>

<style scoped>
blockquote {
  max-height: 6em;
  margin: var(--gap-2) 0;
  overflow: auto;
  font-size: var(--size-l);
}
ul {
  max-height: 40vh;
  overflow: auto;
}
li,
label {
  display: flex;
  flex: 1;
  align-items: center;
  gap: var(--gap-2);
  padding-block: var(--gap-1);
  overflow-wrap: anywhere;
}
small {
  display: block;
}
</style>
