<script setup lang="ts">
import { shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { localDay } from '../../time/calendar'
import { words } from '../../words/words'
import { isUnit, toPlanFields } from './plan'
import PlanForm from './PlanForm.vue'

/** Loads the data for `PlanForm`. An empty `id` starts a new plan. */
const { id } = defineProps<{ id: string }>()
defineEmits<{ close: [id: string] }>()
const formProps = shallowRef<Omit<InstanceType<typeof PlanForm>['$props'], 'id'> | null>(null)
const loading = useAction()
const DEFAULT_DAYS_UNTIL_EFFECTIVE = 60

const load = () =>
  loading.run(async () => {
    const [staff, directory, file, ...tiers] = await Promise.all([
      api.get('/organisation/staff'),
      api.get('/directory'),
      id ? api.get(url('/reorganisations/{reorganisation_id}/file', { reorganisation_id: id })) : null,
      ...(['district', 'street', 'community', 'grid', 'building'] as const).map(tier =>
        api.get(url('/reference/places', { tier })),
      ),
    ])
    const places = tiers.flatMap(({ items }) => items)
    const { moved = [], ended = [], renamed = [] } = file?.plan ?? {}
    const changedPlaces = [...moved, ...ended, ...renamed].map(({ place }) => place)
    const findCommunity = (code: string): string => {
      const place = places.find(each => each.code === code)
      return place?.parent && !isUnit(place) ? findCommunity(place.parent) : code
    }
    const existingUnits = file?.public.effects?.units.filter(unit => unit.before) ?? []
    const units = [...new Set([...changedPlaces.map(findCommunity), ...existingUnits.map(unit => unit.code)])].sort()
    const initial = toPlanFields(
      file?.public.title ?? '',
      file?.public.effective_on ?? localDay(DEFAULT_DAYS_UNTIL_EFFECTIVE),
      units,
      file?.plan,
    )
    formProps.value = {
      initial,
      version: file?.version ?? 0,
      places,
      staff: staff.items,
      listings: directory.items.filter(({ premises }) => premises),
    }
  })
void load()
</script>

<template>
  <PlanForm v-if="formProps" :id="id" v-bind="formProps" @close="$emit('close', $event)" />
  <div v-else class="aside" role="status">
    <p>{{ loading.error || words.loading }}</p>
    <button v-if="loading.error" type="button" class="button" @click="load">{{ words.tryAgain }}</button>
  </div>
</template>
