<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useAction, errorMessage } from '../api/action'
import { api } from '../api/client'
import { url } from '../api/routes'
import { hasRole } from '../session/session'
import Finder from '../ui/Finder.vue'
import { nameOf, words } from '../words/words'
import { isAddress } from './address'
import { readHomes } from './offlineLedger'
import type { Home } from './place'
import { t } from './words'

/** One of the households of a building. A grid worker has them without a network. */
const { building } = defineProps<{ building: string }>()
const emit = defineEmits<{ chosen: [home: Home | null] }>()

const own = hasRole('grid_worker') ? readHomes() : null
const listed = shallowRef<Home[] | null>(null)
const loading = useAction()
const within = async (parent: string) => (await api.get(url('/reference/places', { parent }))).items
if (!own)
  void loading.run(async () => {
    listed.value = (await Promise.all((await within(building)).map(({ code }) => within(code)))).flat()
  })

const homes = computed(() => listed.value ?? own?.answer.value?.items.filter(each => each.building === building))
const items = computed(() => [
  { key: '', name: t.noHousehold, hint: '', home: null },
  ...(homes.value ?? []).map(({ code, name_zh, name_en }) => {
    const home = { code, name_zh, name_en }
    return { key: code, name: nameOf(home), hint: '', home }
  }),
])
const fault = computed(() => loading.error || (own?.problem.value ? errorMessage(own.problem.value) : ''))
</script>

<template>
  <Finder v-if="homes" :items="items" :label="words.search" :way="{ finds: isAddress, hint: t.findHomeHow }" @chosen="emit('chosen', $event.home)" />
  <p v-else class="soft" role="status">{{ fault ? [fault, t.writeTheFlat].join(' ') : words.loading }}</p>
</template>
