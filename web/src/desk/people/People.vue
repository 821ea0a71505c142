<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { findBuilding } from '../../place/buildingOfHome'
import { useChoice } from '../../router/choice'
import { reloadReferenceData } from '../../session/session'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { words } from '../../words/words'
import { useBrowsedCommunity } from '../browsedCommunity'
import Frame from '../Frame.vue'
import BuildingPage from './BuildingPage.vue'
import Estates from './Estates.vue'
import HouseholdPage from './HouseholdPage.vue'
import { ESTATE_PREFIX, estateOf, findCommunityCode, findPlaceAbove, listSteps } from './register'
import './register.css'
import { useSubject } from './subject'
import { t } from './words'

// 居民. The hash names a person, a household, a building, an estate or the lists; without one, all estates are shown.

const PersonPage = defineAsyncComponent(() => import('./PersonPage.vue'))
const ListsPage = defineAsyncComponent(() => import('../lists/ListsPage.vue'))

const { chosen, choose } = useChoice()
const showsLists = computed(() => chosen.value === 'lists')
const showsEstates = computed(() => !chosen.value || chosen.value.startsWith(ESTATE_PREFIX))
const estateBuilding = computed(() => findBuilding(showsEstates.value ? chosen.value.slice(ESTATE_PREFIX.length) : ''))
const estate = computed(() => estateBuilding.value && estateOf(estateBuilding.value))
const { subject, loading, refresh } = useSubject(
  computed(() => (showsLists.value || showsEstates.value ? '' : chosen.value)),
)
const member = computed(() => subject.value?.details.members?.find(each => each.person_id === chosen.value))
const trail = computed(() => {
  if (showsLists.value) return [{ name: t.overview }]
  if (showsEstates.value) return estate.value ? [{ name: estate.value }] : []
  if (!subject.value) return [{ name: '' }]
  const { details, person } = subject.value
  const steps = listSteps(details)
  // The top bar has no room for a person's estate too.
  return person ? [...steps.slice(-2), { name: (member.value ?? person).name }] : steps
})

/** District staff have no community of their own. They pick one, or stay in that of the page they came from. */
const community = useBrowsedCommunity()
watch(
  () => estateBuilding.value?.code ?? (subject.value && findPlaceAbove(subject.value.details, 'building')?.code),
  building => {
    if (!building) return
    const code = findCommunityCode(building)
    if (code) community.value = code
    // The building has been imported since this device stored its places.
    if (!findBuilding(building)) void reloadReferenceData()
  },
  { immediate: true },
)

const goneNotice = ref('')
/** Counts deletions and moves to another community. Each discards the loaded list, which may still show the person. */
const goneCount = ref(0)
function onPersonGone(notice: string) {
  goneNotice.value = notice
  goneCount.value += 1
  choose('')
}
watch(chosen, key => {
  if (key) goneNotice.value = ''
})
</script>

<template>
  <Frame :title="t.title" :trail="trail">
    <KeepAlive :key="goneCount">
      <ListsPage v-if="showsLists" v-model:community="community" />
    </KeepAlive>
    <Estates
      v-if="showsEstates"
      :community="community"
      :estate="estate"
      :notice="goneNotice"
      @update:community="community = $event"
    />
    <PersonPage
      v-else-if="subject?.person"
      :key="`person ${subject.key}`"
      :person="subject.person"
      :details="subject.details"
      @changed="refresh"
      @gone="onPersonGone"
    />
    <component
      :is="findPlaceAbove(subject.details, 'household') ? HouseholdPage : BuildingPage"
      v-else-if="subject"
      :key="subject.key"
      :details="subject.details"
      @changed="refresh"
    />
    <PageLayout v-else-if="!showsLists">
      <p :role="loading.error ? 'alert' : 'status'">{{ loading.error || words.loading }}</p>
    </PageLayout>
  </Frame>
</template>
