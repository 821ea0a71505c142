<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseView, PlaceView } from '../../api/types'
import NamedPlaces from '../../place/NamedPlaces.vue'
import { gridOf } from '../../place/place'
import { useNamedPlaces } from '../../place/placesInText'
import { t } from '../../place/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/**
 * Offers to move a case to a place that its words name. A confidential one only changes its grid: its words must not
 * reach the department by way of the address.
 */
const props = defineProps<{ view: CaseView; text: string }>()
const emit = defineEmits<{ done: [] }>()

const sending = useAction()
// The address of a case with a building names that building, and would hide what the text says.
const mentionedPlaces = useNamedPlaces(() => ({
  text: props.text,
  address: props.view.building ? '' : (props.view.address ?? ''),
  near: props.view.grid,
}))
const setsBuilding = (place: PlaceView) => place.tier === 'building' && !props.view.confidential
const suggestedPlaces = computed(() =>
  mentionedPlaces.value.some(({ code }) => code === props.view.building?.code)
    ? []
    : mentionedPlaces.value.filter(
        each => setsBuilding(each) || (!props.view.mention && gridOf(each) !== props.view.grid),
      ),
)

const move = (place: PlaceView) =>
  sending.run(async () => {
    // The flat in the former building is no part of the new address.
    const address = props.view.household ? { address: '' } : {}
    const to = setsBuilding(place) ? { building: place.code, ...address } : { grid: gridOf(place) }
    await api.post(url('/cases/{case_id}/place', { case_id: props.view.case_id }), { ...to, reason: t.reason })
    emit('done')
  })
</script>

<template>
  <NamedPlaces v-if="suggestedPlaces.length" :among="suggestedPlaces" @chosen="move" />
  <ErrorMessage :error="sending.error" />
</template>
