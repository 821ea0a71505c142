<script setup lang="ts">
import { ref, watch } from 'vue'
import { api } from '../api/client'
import { NearbyCasesQueryLimits } from '../api/lengths'
import { url } from '../api/routes'
import type { NearbyCase, Point } from '../api/types'
import { caseTitle } from '../district/title'
import { enqueue } from '../outbox/outbox'
import { navigate } from '../router/router'
import { hasRole, places } from '../session/session'
import { formatRelative } from '../time/format'
import { nameOf, words } from '../words/words'

/** What others have reported near by: joining it is quicker, and shows how many it concerns. */
const props = defineProps<{ category: string | null; point: Point | null; grid: string | null; text: string }>()
const emit = defineEmits<{ joined: [] }>()
const PAUSE_MS = 800
const MOST = 3
const found = ref<NearbyCase[]>([])
/** Whoever reports for a caller has nothing to follow. */
const canJoin = hasRole('resident') || hasRole('grid_worker')

let timer = 0
watch(
  () => [props.category, props.point, props.grid, props.text] as const,
  () => {
    clearTimeout(timer)
    timer = setTimeout(look, PAUSE_MS)
  },
  { immediate: true },
)

async function look(): Promise<void> {
  const { category, point, grid, text } = props
  if (!category && !text.trim()) return void (found.value = [])
  const body = {
    ...(category && { category }),
    ...(grid && { grid }),
    ...(text.trim() && { text: text.trim().slice(0, NearbyCasesQueryLimits.text.maxlength) }),
    ...(point && { longitude_deg: point.longitude_deg, latitude_deg: point.latitude_deg }),
  }
  // Without a network nothing is offered, and the report is made as usual.
  const answer = await api.post('/cases/nearby', body).catch(() => null)
  found.value = (answer?.items ?? []).filter(({ mine }) => !mine).slice(0, MOST)
}

const whereOf = ({ grid, distance_m: metres }: NearbyCase): string =>
  metres === null ? nameOf(places.value.find(({ code }) => code === grid)) : words.metres(metres)

async function join({ case_id: caseId, excerpt, category }: NearbyCase): Promise<void> {
  await enqueue({
    kind: 'support',
    path: url('/cases/{case_id}/support', { case_id: caseId }),
    title: caseTitle(excerpt, category),
    body: {},
    caseId,
  })
  emit('joined')
  navigate('/records')
}
</script>

<template>
  <section v-if="found.length" class="card" aria-live="polite">
    <h2>{{ words.nearby }}</h2>
    <ul>
      <li v-for="each in found" :key="each.case_id">
        <img v-if="each.preview" :src="each.preview" alt="" width="48" height="48">
        <div>
          <p>{{ caseTitle(each.excerpt, each.category) }}</p>
          <p class="soft">{{ [whereOf(each), formatRelative(Date.parse(each.reported_at)), words.supporters(each.supporters + 1)].filter(Boolean).join(' · ') }}</p>
          <p class="soft">{{ words.states[each.state ?? ''] }}</p>
        </div>
        <button v-if="canJoin" type="button" class="button" @click="join(each)">{{ words.join }}</button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
}
li {
  display: flex;
  align-items: center;
  gap: var(--gap-3);
}
li div {
  flex: 1;
  min-width: 0;
}
li p {
  display: -webkit-box;
  overflow: hidden;
  line-height: 1.5;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
img {
  flex: none;
  border-radius: var(--round);
  object-fit: cover;
}
.button {
  flex: none;
}
</style>
