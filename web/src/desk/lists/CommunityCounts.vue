<script setup lang="ts">
import { computed, onScopeDispose, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import type { ResidentNumbers } from '../../api/types'
import { communities, nameOfCode } from '../../district/names'
import { account, isOffered } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import CountsTable from './CountsTable.vue'
import NumberTiles from './NumberTiles.vue'
import { t } from './words'

/** What the committee and the district see of the register: numbers, by grid or by community. */
const props = defineProps<{ community: string }>()

const count = (place: string) => api.post('/residents/counts', { filter: { place } })
const { data: counts, error } = useSearch(() => props.community, count)

const allCommunities = computed(() => communities.value.filter(isOffered))
const district = ref<{ code: string; numbers: ResidentNumbers }[]>([])
const counting = useAction()
let isClosed = false
onScopeDispose(() => (isClosed = true))

/** One community at a time, since the server decrypts everybody whom it counts. */
async function countDistrict() {
  district.value = []
  for (const { code } of allCommunities.value)
    if (!isClosed) district.value.push({ code, numbers: (await count(code)).total })
}

// A community without a roster has nothing to show, so the district sees which ones have one.
watch(counts, found => {
  if (found?.total.people === 0 && !account.value?.community) void counting.run(countDistrict)
})
</script>

<template>
  <div class="stack">
    <NumberTiles :numbers="counts?.total" />
    <p class="soft">{{ t.countsOnly }}</p>
    <ErrorMessage :error="error || counting.error" />
    <p v-if="counting.busy" role="status">{{ t.counting(district.length, allCommunities.length) }}</p>
    <div v-else-if="!account?.community">
      <button v-if="district.length && !counting.error" type="button" class="button" @click="district = []">
        ‹ {{ nameOfCode(community) }}
      </button>
      <button v-else type="button" class="button" @click="counting.run(countDistrict)">{{ t.wholeDistrict }}</button>
    </div>
    <CountsTable v-if="district.length && !counting.busy && !counting.error" :places="district" />
    <CountsTable v-else-if="counts" :places="counts.grids.map(({ grid, numbers }) => ({ code: grid, numbers }))" />
  </div>
</template>
