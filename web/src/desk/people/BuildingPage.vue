<script setup lang="ts">
import { Megaphone, Printer } from '@lucide/vue'
import { computed, defineAsyncComponent, ref } from 'vue'
import type { HistoryEntry, HomeDetails } from '../../api/types'
import { describeEntry } from '../../care/history/entries'
import { useHistory } from '../../care/history/history'
import HistoryStatus from '../../care/history/HistoryStatus.vue'
import ShortEntries from '../../care/history/ShortEntries.vue'
import Timeline from '../../care/history/Timeline.vue'
import UnlistedNote from '../../care/history/UnlistedNote.vue'
import { t as historyWords } from '../../care/history/words'
import { navigateWithPrefill } from '../../place/prefill'
import PrintButton from '../../print/PrintButton.vue'
import { hasRole } from '../../session/session'
import { formatDate } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import MetaLine from '../../ui/MetaLine.vue'
import { localized } from '../../words/words'
import CareTable from './CareTable.vue'
import Doors from './Doors.vue'
import PropertyUnits from './PropertyUnits.vue'
import { canEditRegister, findPlaceAbove, shortName } from './register'
import { useUnits } from './units'
import WindowButton from './WindowButton.vue'
import { t } from './words'

/** A building's page: its doors, the households that need care, and what is going on in it. */
const props = defineProps<{ details: HomeDetails }>()
const emit = defineEmits<{ changed: [] }>()

const PremisesList = defineAsyncComponent(() => import('./PremisesList.vue'))

/** These kinds concern the whole building, and each has a section of its own. */
const SHARED_KINDS = ['notice', 'decision', 'check'] as const
const RECENT_COUNT = 3
/** How many matters the screen shows. The others are hidden by CSS, so that they are still printed. */
const FIRST_MATTERS = 6
const showsAllMatters = ref(false)

const building = findPlaceAbove(props.details, 'building')!
const name = computed(() => localized(building.name))
const isCarer = props.details.is_carer
const mayAnnounce = canEditRegister() || hasRole('dispatcher')
const historyQuery = isCarer ? useHistory({ place: building.code }) : undefined
const history = computed(() => historyQuery?.data.value)
const units = useUnits(building.code)

const doors = computed(() => props.details.doors ?? [])
const summary = computed(() => {
  const { workers = [] } = props.details
  const inhabited = doors.value.filter(({ residents, is_vacant }) => residents && !is_vacant)
  const people = inhabited.reduce((sum, { residents }) => sum + residents, 0)
  return [
    t.homes(doors.value.length, inhabited.length, people),
    localized(findPlaceAbove(props.details, 'grid')?.name),
    workers.length > 0 && `${t.worker} ${workers.join(t.comma)}`,
  ]
})
const matters = computed(() => history.value?.open.filter(each => !SHARED_KINDS.some(kind => kind === each.kind)) ?? [])
/** What is open of each shared kind, and what has ended lately. */
const sharedSections = computed(() =>
  SHARED_KINDS.map(kind => {
    const ofKind = (entries: HistoryEntry[] = []) => entries.filter(each => each.kind === kind)
    return { kind, entries: [...ofKind(history.value?.open), ...ofKind(history.value?.items).slice(0, RECENT_COUNT)] }
  }).filter(({ entries }) => entries.length),
)

function doorOf({ household, kind }: HistoryEntry): string {
  const door = doors.value.find(({ code }) => code === household)
  if (door) return shortName(localized(door.name), name.value)
  return kind === 'report' && !household ? historyWords.commonParts : ''
}
const describeShared = (entry: HistoryEntry) => [...describeEntry(entry, {}), entry.due_at ? '' : formatDate(entry.at)]
const announce = () => navigateWithPrefill('/desk/announcements', { places: [building.code] })
</script>

<template>
  <PageLayout :heading="name" :rail-label="t.aboutBuilding" wide-rail>
    <template #meta><MetaLine :parts="summary" /></template>
    <template #buttons>
      <PrintButton>
        <Printer />
        {{ t.print }}
      </PrintButton>
      <button v-if="mayAnnounce" type="button" class="button" @click="announce">
        <Megaphone />
        {{ t.announce }}
      </button>
      <WindowButton v-if="isCarer" :visitor="{ building: building.code }" />
    </template>
    <Doors :details="details" :matters="matters" />
    <CareTable :doors="doors" :building-name="name" />
    <PageSection v-if="isCarer" :class="{ unprinted: !details.premises?.length }" :heading="t.premises">
      <PremisesList :building="building.code" :premises="details.premises ?? []" @changed="emit('changed')" />
    </PageSection>
    <PageSection v-if="units?.length" :heading="t.property">
      <dl class="rail-facts"><PropertyUnits :units="units" /></dl>
    </PageSection>
    <Timeline v-if="history" class="unprinted" :subject="{ place: building.code }" :first="history" :door-of="doorOf" />

    <template v-if="historyQuery" #rail>
      <PageSection :heading="historyWords.open" :note="matters.length ? historyWords.count(matters.length) : undefined">
        <HistoryStatus :query="historyQuery" :is-empty="!matters.length" />
        <ShortEntries
          :class="{ shortened: !showsAllMatters }"
          :entries="matters"
          :describe="entry => [doorOf(entry)]"
        />
        <button
          v-if="!showsAllMatters && matters.length > FIRST_MATTERS"
          type="button"
          class="button unprinted"
          @click="showsAllMatters = true"
        >
          {{ t.moreMatters(matters.length - FIRST_MATTERS) }}
        </button>
        <UnlistedNote />
      </PageSection>
      <PageSection v-for="{ kind, entries } in sharedSections" :key="kind" :heading="historyWords.kinds[kind]">
        <ShortEntries :entries="entries" :describe="describeShared" />
      </PageSection>
    </template>
  </PageLayout>
</template>

<style scoped>
@media screen {
  .shortened > :deep(:nth-child(n + 7)) {
    display: none;
  }
}
</style>
