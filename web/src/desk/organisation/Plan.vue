<script setup lang="ts">
import { shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { localDay } from '../../time/calendar'
import { words } from '../../words/words'
import { edited } from './plan'
import PlanForm from './PlanForm.vue'

/** Reads what a plan is made of, and the plan of `id` unless it is a new one. */
const { id } = defineProps<{ id: string }>()
defineEmits<{ left: [id: string] }>()
const given = shallowRef<Omit<InstanceType<typeof PlanForm>['$props'], 'id'> | null>(null)
const loading = useAction()
const DAYS_AHEAD = 60

const load = () =>
  loading.run(async () => {
    const [staff, directory, file, ...tiers] = await Promise.all([
      api.get('/organisation/staff'),
      api.get('/directory'),
      id ? api.get(url('/reorganisations/{reorganisation_id}/file', { reorganisation_id: id })) : null,
      ...(['community', 'grid', 'building'] as const).map(tier => api.get(url('/reference/places', { tier }))),
    ])
    const places = tiers.flatMap(({ items }) => items)
    const named = [...(file?.plan?.moved ?? []), ...(file?.plan?.ended ?? []), ...(file?.plan?.renamed ?? [])].map(
      ({ place }) => place,
    )
    const above = (code: string): string => {
      const place = places.find(each => each.code === code)
      return place && place.tier !== 'community' ? above(place.parent!) : code
    }
    const units = [
      ...new Set([
        ...named.map(above),
        ...(file?.public.effects?.units ?? []).filter(({ before }) => before).map(({ code }) => code),
      ]),
    ].sort()
    const start = edited(file?.public.title ?? '', file?.public.effective_on ?? localDay(DAYS_AHEAD), units, file?.plan)
    given.value = {
      start,
      version: file?.version ?? 0,
      places,
      staff: staff.items,
      listings: directory.items.filter(({ premises }) => premises),
    }
  })
void load()
</script>

<template>
  <PlanForm v-if="given" :id="id" v-bind="given" @left="$emit('left', $event)" />
  <div v-else class="aside" role="status">
    <p>{{ loading.error || words.loading }}</p>
    <button v-if="loading.error" type="button" class="button" @click="load">{{ words.tryAgain }}</button>
  </div>
</template>
