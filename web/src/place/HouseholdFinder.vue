<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useAction, errorMessage } from '../api/action'
import { api } from '../api/client'
import { url } from '../api/routes'
import { hasRole } from '../session/session'
import Finder from '../ui/Finder.vue'
import { nameOf, words } from '../words/words'
import { matchesAddress } from './address'
import { readHomes } from './offlineLedger'
import type { Home } from './place'
import { t } from './words'

/** Selects a household in a building. For grid workers it also works offline. */
const { building } = defineProps<{ building: string }>()
const emit = defineEmits<{ chosen: [home: Home | null] }>()

const cachedHomesQuery = hasRole('grid_worker') ? readHomes() : null
const fetchedHomes = shallowRef<Home[] | null>(null)
const loading = useAction()
const fetchChildren = async (parent: string) => (await api.get(url('/reference/places', { parent }))).items
if (!cachedHomesQuery)
  void loading.run(async () => {
    const doorways = await fetchChildren(building)
    const homesByDoorway = await Promise.all(doorways.map(({ code }) => fetchChildren(code)))
    fetchedHomes.value = homesByDoorway.flat()
  })

const homes = computed(
  () => fetchedHomes.value ?? cachedHomesQuery?.data.value?.items.filter(each => each.building === building),
)
const items = computed(() => [
  { key: '', name: t.noHousehold, hint: '', home: null },
  ...(homes.value ?? []).map(({ code, name_zh, name_en }) => {
    const home = { code, name_zh, name_en }
    return { key: code, name: nameOf(home), hint: '', home }
  }),
])
const error = computed(
  () => loading.error || (cachedHomesQuery?.error.value ? errorMessage(cachedHomesQuery.error.value) : ''),
)
</script>

<template>
  <Finder
    v-if="homes"
    :items="items"
    :label="words.search"
    :way="{ finds: matchesAddress, hint: t.findHomeHow }"
    @chosen="emit('chosen', $event.home)"
  />
  <p v-else class="soft" role="status">{{ error ? [error, t.writeTheFlat].join(' ') : words.loading }}</p>
</template>
