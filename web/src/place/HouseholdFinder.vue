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

const cachedHomes = hasRole('grid_worker') ? readHomes() : null
const fetchedHomes = shallowRef<Home[] | null>(null)
const loading = useAction()
const fetchChildren = async (parent: string) => (await api.get(url('/reference/places', { parent }))).items
if (!cachedHomes)
  void loading.run(async () => {
    fetchedHomes.value = (
      await Promise.all((await fetchChildren(building)).map(({ code }) => fetchChildren(code)))
    ).flat()
  })

const homes = computed(
  () => fetchedHomes.value ?? cachedHomes?.answer.value?.items.filter(each => each.building === building),
)
const items = computed(() => [
  { key: '', name: t.noHousehold, hint: '', home: null },
  ...(homes.value ?? []).map(({ code, name_zh, name_en }) => {
    const home = { code, name_zh, name_en }
    return { key: code, name: nameOf(home), hint: '', home }
  }),
])
const error = computed(
  () => loading.error || (cachedHomes?.problem.value ? errorMessage(cachedHomes.problem.value) : ''),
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
