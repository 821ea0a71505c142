<script setup lang="ts">
import { computed, defineAsyncComponent, ref, type AsyncComponentLoader } from 'vue'
import { afterPageLoads } from '../../api/query'
import { readDistrict, usesPart } from '../../district/district'
import Offices from '../../district/offices/Offices.vue'
import { t } from '../../district/offices/words'
import ActiveIncidents from '../../incident/ActiveIncidents.vue'
import { neighbourhood } from '../../place/neighbourhood'
import { navigateWithPrefill } from '../../place/prefill'
import { account, categories, isOffered, places } from '../../session/session'
import { words } from '../../words/words'
import ActiveAnnouncements from '../ActiveAnnouncements.vue'
import Frame from '../Frame.vue'
import PendingReplies from './PendingReplies.vue'

// The home page of residents and guests.

/** Load a lesser part only after the page's main data, so that it does not delay them on a slow line. */
const deferredComponent = (load: AsyncComponentLoader) => defineAsyncComponent(() => afterPageLoads().then(load))

const PendingVotes = deferredComponent(() => import('../decide/PendingVotes.vue'))
const OwnOffices = deferredComponent(() => import('./OwnOffices.vue'))
const OwnElections = deferredComponent(() => import('../decide/OwnElections.vue'))
const Watches = deferredComponent(() => import('../../care/Watches.vue'))
const OpenVolunteering = deferredComponent(() => import('./OpenVolunteering.vue'))
const ChooseHome = defineAsyncComponent(() => import('./ChooseHome.vue'))

afterPageLoads()
  .then(readDistrict)
  .catch(() => {})

const isRegistered = computed(() => !!account.value?.community)
const isChoosing = ref(false)
/** The user's grid or community, for requests. A building is private, so its grid is sent instead. */
const areaCode = computed(() => {
  const place = places.value.find(({ code }) => code === neighbourhood.value)
  if (place?.tier === 'building') return place.parent!
  return places.value.length || isRegistered.value ? neighbourhood.value : ''
})

/** An errand is a report, which gives it an owner and a time limit. Without a category, its words say what it is. */
function askForErrand() {
  // `district/categories` would be one more file for the phone's first page.
  const category = categories.value.find(each => each.traits?.purposes?.includes('errand') && isOffered(each))?.code
  navigateWithPrefill('/report', category ? { category } : { text: `${t.errand}${words.colon}` })
}
</script>

<template>
  <Frame>
    <div class="stack">
      <h1>{{ words.home }}</h1>
      <ActiveIncidents :place="areaCode" />
      <a class="button main" href="/report">{{ t.report }}</a>
      <section class="numbers" :aria-label="t.emergency">
        <a v-for="(name, number) in words.emergency" :key="number" class="button" :href="`tel:${number}`">
          <b>{{ number }}</b>
          <small>{{ name }}</small>
        </a>
      </section>
      <ActiveAnnouncements v-if="isRegistered" />
      <ActiveAnnouncements v-else-if="areaCode" :place="areaCode" />
      <PendingReplies />
      <OwnOffices v-if="account && !account.guest" />
      <template v-if="isRegistered">
        <OwnElections />
        <PendingVotes />
        <Watches />
      </template>
      <section class="wrap services" :aria-label="t.services">
        <a class="button" href="/nearby">{{ t.nearby }}</a>
        <a v-if="isRegistered && usesPart('applications')" class="button" href="/apply">{{ t.apply }}</a>
        <a class="button" href="/public/services">{{ t.catalogue }}</a>
        <a class="button" href="/near">{{ t.near }}</a>
        <button type="button" class="button" @click="askForErrand">
          {{ t.errand }}
        </button>
        <a v-if="isRegistered && usesPart('care')" class="button" href="/volunteers">{{ t.volunteers }}</a>
        <OpenVolunteering v-else-if="isRegistered" />
        <a v-if="isRegistered" class="button" :href="`/public/communities/${account?.community}/reports`">
          {{ t.affairs }}
        </a>
        <a class="button" href="/public/">{{ t.site }}</a>
      </section>
      <Offices :place="areaCode">
        <template v-if="!isRegistered">
          <p v-if="!areaCode">{{ t.chooseHow }}</p>
          <button type="button" class="button" aria-haspopup="dialog" @click="isChoosing = true">
            {{ areaCode ? t.change : t.choose }}
          </button>
        </template>
      </Offices>
    </div>
    <ChooseHome v-if="!isRegistered" v-model="isChoosing" />
  </Frame>
</template>

<style scoped>
.main {
  min-height: 4rem;
  font-size: var(--size-xl);
}
.numbers {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(3, minmax(0, 1fr));
}
.numbers .button {
  flex-wrap: wrap;
  gap: 0 var(--gap-1);
  padding: var(--gap-1);
  overflow-wrap: anywhere;
}
.numbers b {
  color: var(--seal);
}
.services {
  align-items: stretch;
}
.services .button {
  flex: 1 1 9rem;
  padding: var(--gap-2);
}
.stack > ul {
  margin-block: 0;
}
</style>
