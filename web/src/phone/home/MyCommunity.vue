<script setup lang="ts">
import { Camera, FileText, List, MapPin, Phone } from '@lucide/vue'
import { computed, defineAsyncComponent, nextTick, ref, type AsyncComponentLoader } from 'vue'
import { afterPageLoads } from '../../api/pageLoad'
import { useCustomQuery, useQuery } from '../../api/query'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import Offices from '../../district/offices/Offices.vue'
import ActiveIncidents from '../../incident/ActiveIncidents.vue'
import { neighbourhood } from '../../place/neighbourhood'
import { account, places } from '../../session/session'
import { isElder, setElder } from '../../ui/elder'
import EmergencyLine from '../../ui/EmergencyLine.vue'
import Sheet from '../../ui/Sheet.vue'
import { localized, nameOf, words } from '../../words/words'
import ActiveAnnouncements from '../ActiveAnnouncements.vue'
import Frame from '../Frame.vue'
import { takesPart } from './resident'
import Tile from './Tile.vue'
import { t } from './words'

// The home page of residents and guests.

/** Load a lesser part only after the page's main data, so that it does not delay them on a slow line. */
const deferredComponent = (load: AsyncComponentLoader) => defineAsyncComponent(() => afterPageLoads().then(load))

const Matters = deferredComponent(() => import('./matters/Matters.vue'))
const ChooseHome = defineAsyncComponent(() => import('./ChooseHome.vue'))

const isRegistered = computed(() => !!account.value?.community)
const place = computed(() => places.value.find(({ code }) => code === neighbourhood.value))
/** The user's grid or community, for requests. A building is private, so its grid is sent instead. */
const areaCode = computed(() => {
  if (place.value?.tier === 'building') return place.value.parent!
  return places.value.length || isRegistered.value ? neighbourhood.value : ''
})

// These two also store the numbers to ring, for when there is no network.
useQuery(() => '/district', { canWait: true, skipRefreshAll: true, stored: true })
const offices = useCustomQuery(() => url('/offices/{code}', { code: areaCode.value }), {
  ask: async address => (areaCode.value ? api.get(address) : null),
  stored: true,
}).data
const homes = takesPart.value ? useQuery(() => '/me/home', { skipRefreshAll: true }).data : null
const ownGrid = computed(() => places.value.find(({ code }) => code === homes?.value?.items[0]?.code)?.parent)

const isChoosing = ref(false)
const isCalling = ref(false)
const showsMatters = ref(false)
const todoCount = ref(0)
const todoArea = ref<HTMLElement>()
/** Until the to-dos arrive, they keep their last height, so that the tiles do not move under a finger. */
const reservedPx = ref(Number(localStorage.todoHeight ?? 0))

async function showTodos(count: number) {
  todoCount.value = count
  reservedPx.value = 0
  await nextTick()
  localStorage.todoHeight = todoArea.value?.offsetHeight ?? 0
}

function changeHome() {
  isCalling.value = false
  isChoosing.value = true
}
</script>

<template>
  <Frame
    :title="localized(offices?.centre.name) || t.home"
    :subtitle="isElder ? undefined : nameOf(homes?.items[1] ?? place)"
  >
    <template v-if="!isElder" #action>
      <button type="button" class="button plain" @click="setElder(true)">{{ words.elderMode }}</button>
    </template>
    <div class="home">
      <div
        v-if="!isElder"
        ref="todoArea"
        :class="{ unreserved: !reservedPx }"
        :style="{ minHeight: `${reservedPx}px` }"
      />
      <div :class="isElder ? 'large' : 'card tiles'">
        <Tile class="main" href="/report" :icon="Camera" :name="t.report" :note="t.sayOrPhotograph" />
        <template v-if="isElder">
          <Tile
            :icon="List"
            :name="t.matters"
            :note="todoCount ? t.waiting(todoCount) : t.mattersHow"
            :data-tone="todoCount ? 'wait' : undefined"
            @click="showsMatters = true"
          />
          <Tile :icon="Phone" :name="t.ring" :note="t.ringHow" @click="isCalling = true" />
        </template>
        <template v-else>
          <Tile href="/apply" :icon="FileText" :name="t.services" />
          <Tile href="/nearby" :icon="MapPin" :name="t.nearby" />
          <Tile :icon="Phone" :name="t.worker" @click="isCalling = true" />
        </template>
      </div>
      <ActiveIncidents :place="areaCode" :building="homes?.items[0]?.code ?? neighbourhood" />
      <ActiveAnnouncements v-if="takesPart" />
      <ActiveAnnouncements v-else-if="areaCode" :place="areaCode" />
      <div v-else class="card">
        <p>{{ t.chooseHow }}</p>
        <button type="button" class="button" aria-haspopup="dialog" @click="isChoosing = true">{{ t.choose }}</button>
      </div>
      <Matters v-model:open="showsMatters" :todo-area="todoArea" @counted="showTodos" />
      <p v-if="isElder" class="wrap others">
        <a class="button plain" href="/apply">{{ t.services }}</a>
        <a class="button plain" href="/nearby">{{ t.nearby }}</a>
        <button type="button" class="button plain" @click="setElder(false)">{{ words.leaveElderMode }}</button>
      </p>
    </div>
    <Sheet v-model="isCalling" :title="t.ring">
      <Offices :place="areaCode" :own-grid="ownGrid" plain>
        <button v-if="!isRegistered" type="button" class="button" aria-haspopup="dialog" @click="changeHome">
          {{ areaCode ? t.change : t.choose }}
        </button>
      </Offices>
    </Sheet>
    <ChooseHome v-if="!isRegistered" v-model="isChoosing" />
    <template #bar><EmergencyLine :advice="t.ringFirst" /></template>
  </Frame>
</template>

<style scoped>
.home,
.large {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
.large {
  gap: var(--gap-3);
}
.unreserved:empty {
  display: none;
}
.home > .warns {
  order: -1;
}
.tiles {
  gap: var(--gap-3) 0;
  padding: var(--gap-4) var(--gap-1) var(--gap-3);
  grid-template-columns: repeat(4, minmax(0, 1fr));
}
@media (max-width: 17em) {
  .tiles {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
.others {
  justify-content: center;
  gap: 0;
}
</style>
