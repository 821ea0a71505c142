<script setup lang="ts">
import { computed, ref, shallowRef, watchEffect } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { ConsultationView } from '../../api/types'
import SelectField from '../../forms/SelectField.vue'
import Households from '../../place/Households.vue'
import type { Home } from '../../place/place'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'
import { readOwnPlaces } from './buildings'
import { t } from './words'

/** Staff enter what a household has said at its door. */
const props = defineProps<{ consultation: ConsultationView }>()
const emit = defineEmits<{ entered: [] }>()
const { buildings } = readOwnPlaces()
const answers = read(() => url('/consultations/{consultation_id}/answers', props.consultation), { isPrivate: true })
const building = ref('')
const home = shallowRef<Home | null>(null)
const sending = useAction()

watchEffect(() => {
  const codes = props.consultation.places.flatMap(({ code, successors = [] }) => [code, ...successors])
  building.value ||= buildings.value.find(each => codes.includes(each.code) || codes.includes(each.parent!))?.code ?? ''
})
const earlier = computed(() => answers.answer.value?.items.find(({ household }) => household === home.value?.code))

/** A null option deletes the household's recorded answer. */
async function enter(option: number | null) {
  const path = url('/consultations/{consultation_id}/door-answers', props.consultation)
  await sending.run(() => api.post(path, { household: home.value!.code, option }))
  await answers.refresh()
  emit('entered')
}

function next() {
  home.value = null
  sending.error = ''
}
</script>

<template>
  <section class="card" :aria-label="t.door">
    <h3>{{ t.door }}</h3>
    <template v-if="home">
      <p><strong>{{ nameOf(home) }}</strong></p>
      <p v-if="earlier" role="status">{{ earlier.at_door ? t.entered(consultation.options[earlier.option!]!.text) : t.itself }}</p>
      <template v-if="!earlier || earlier.at_door">
        <button v-for="(each, at) in consultation.options" :key="at" type="button" class="button" :disabled="sending.busy" @click="enter(at)">{{ each.text }}</button>
        <button v-if="earlier" type="button" class="button plain" :disabled="sending.busy" @click="enter(null)">{{ t.takeBack }}</button>
      </template>
      <ErrorMessage :error="sending.error" />
      <button type="button" class="button main" @click="next">{{ t.next }}</button>
    </template>
    <template v-else>
      <SelectField v-model="building" :label="t.building" :options="buildings.map(each => ({ value: each.code, label: nameOf(each) }))" />
      <Households v-if="building" :key="building" :building="building" @chosen="home = $event" />
    </template>
  </section>
</template>
