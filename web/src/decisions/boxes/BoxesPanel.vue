<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { VoteView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { hasSecondChance } from '../vote/secondChance'
import Announcement from './Announcement.vue'
import BoxCard from './BoxCard.vue'
import { isUnopened, useCountDesk } from './countDesk'
import MobileBoxRequest from './MobileBoxRequest.vue'
import BoxPlan from './plan/BoxPlan.vue'
import BallotPaper from './prints/BallotPaper.vue'
import ResultReport from './prints/ResultReport.vue'
import { t } from './words'

/** The ballot boxes 票箱 of a secret vote, from their plan to the announcement, for those who run or oversee it. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ changed: []; planned: [hasBoxes: boolean] }>()

const query = useCountDesk(
  () => props.vote,
  () => emit('changed'),
)
const desk = query.data
const isPlanning = ref(false)
const hasBoxes = computed(() => !!desk.value?.items.length)
watch(hasBoxes, () => emit('planned', hasBoxes.value))
const isBeforeCount = computed(() => ['roll_frozen', 'noticed', 'open'].includes(props.vote.state))
/** Mobile boxes are counted first, while there is still a box to mix them into. */
const boxes = computed(() => {
  const items = desk.value?.items ?? []
  if (isBeforeCount.value) return items
  return [...items.filter(({ kind }) => kind === 'mobile'), ...items.filter(({ kind }) => kind !== 'mobile')]
})
const advice = computed(() => {
  const { may_print, may_enter, lists_from, items } = desk.value!
  if (!items.length) return t.whyBoxes
  if (may_enter && items.some(isUnopened)) return t.howToCount
  if (!isBeforeCount.value || may_print) return ''
  return lists_from ? t.listsFrom(formatDateTime(lists_from)) : t.listsAfterNotice
})

async function onChanged(): Promise<void> {
  await query.refresh()
  emit('changed')
}

async function onPlanned(): Promise<void> {
  await onChanged()
  isPlanning.value = false
}
</script>

<template>
  <Listing v-if="!desk && vote.polls_open_at" :query="query" :empty="false" empty-text="" />
  <div v-else-if="desk && (hasBoxes || desk.may_plan)" class="stack" role="group" :aria-label="t.boxes">
    <h3>{{ t.boxes }}</h3>
    <Listing :query="query" :empty="false" empty-text="" />
    <BoxPlan
      v-if="isPlanning && desk.may_plan"
      :vote="vote"
      :desk="desk"
      @done="onPlanned"
      @cancel="isPlanning = false"
    />
    <template v-else>
      <p v-if="advice">{{ advice }}</p>
      <MobileBoxRequest v-if="desk.may_print && hasSecondChance(vote)" :vote="vote" @done="onChanged" />
      <Announcement v-if="desk.preview && !vote.outcome" :vote="vote" :preview="desk.preview" @done="onChanged" />
      <ul v-if="hasBoxes">
        <BoxCard
          v-for="box in boxes"
          :key="box.number"
          :vote="vote"
          :desk="desk"
          :box="box"
          :is-before-count="isBeforeCount"
          @changed="onChanged"
        />
      </ul>
      <div class="wrap">
        <button v-if="desk.may_plan" type="button" class="button" @click="isPlanning = true">
          {{ hasBoxes ? t.changeBoxes : t.planBoxes }}
        </button>
        <template v-if="vote.polls_open_at">
          <BallotPaper v-if="isBeforeCount" :vote="vote" />
          <ResultReport v-if="vote.outcome && !vote.void_reason" :vote="vote" />
          <a :href="`/count/${vote.vote_id}`" target="_blank">{{ t.openProjector }}</a>
        </template>
      </div>
    </template>
  </div>
</template>

<style scoped>
h3 {
  font-size: var(--size-l);
}
</style>
