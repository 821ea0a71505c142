<script setup lang="ts">
import { computed, ref } from 'vue'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import { communities } from '../../../district/names'
import PlaceOptions from '../../../pickers/PlaceOptions.vue'
import { account } from '../../../session/session'
import { localDay } from '../../../time/calendar'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import { useBrowsedCommunity } from '../../browsedCommunity'
import Draft from './Draft.vue'
import { lastFinished, periodIn, periodKey, periodsUntil } from './periods'
import Posted from './Posted.vue'
import { t } from './words'

// 居务公开: a community's draft for a period, beside what it has posted. Inspectors see only the latter.

const toCorrect = periodIn(location.hash)
const period = ref(toCorrect ?? lastFinished(localDay()))
const code = useBrowsedCommunity()
const postedQuery = useQuery(() =>
  code.value ? url('/community-reports', { community: code.value }) : '/community-reports',
)
const posted = computed(() => postedQuery.data.value?.items ?? [])
const periods = computed(() => periodsUntil(localDay(), [...posted.value, period.value]))
const latestFor = (key: string) => posted.value.find(each => periodKey(each) === key)
const postedHeading = ref<HTMLElement>()

async function onPosted() {
  await postedQuery.refresh()
  postedHeading.value?.focus()
}
</script>

<template>
  <PageLayout :heading="t.title" narrow>
    <template v-if="account?.community" #meta>{{ t.how }}</template>
    <template #buttons>
      <select v-if="account?.community" v-model="period" class="input" :aria-label="t.period">
        <option v-for="each in periods" :key="periodKey(each)" :value="each">
          {{ t.periodName(each.year, each.quarter) }}
        </option>
      </select>
      <select v-else v-model="code" class="input" :aria-label="t.community">
        <PlaceOptions :places="communities" />
      </select>
    </template>
    <Draft
      v-if="account?.community"
      :key="periodKey(period)"
      :code="code"
      :period="period"
      :is-correction="[...posted, toCorrect].some(each => each && periodKey(each) === periodKey(period))"
      @posted="onPosted"
    />
    <section class="stack">
      <h3 ref="postedHeading" tabindex="-1">{{ t.posted }}</h3>
      <Listing :query="postedQuery" :empty="!posted.length" :empty-text="t.none">
        <ul class="stack">
          <Posted
            v-for="each in posted"
            :key="each.report_id"
            :report="each"
            :is-replaced="latestFor(periodKey(each)) !== each"
            @changed="postedQuery.refresh"
          />
        </ul>
      </Listing>
    </section>
  </PageLayout>
</template>

<style scoped>
select {
  width: auto;
}
</style>
