<script setup lang="ts">
import { computed, ref, shallowRef, watchEffect } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { ConsultationView } from '../../api/types'
import SelectField from '../../forms/SelectField.vue'
import HouseholdFinder from '../../place/HouseholdFinder.vue'
import type { Home } from '../../place/place'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'
import { readOwnPlaces } from './buildings'
import { t } from './words'

/** Lets staff record the answers that they collect door to door. */
const props = defineProps<{ consultation: ConsultationView }>()
const emit = defineEmits<{ entered: [] }>()
const { buildings } = readOwnPlaces()
const answersQuery = useQuery(() => url('/consultations/{consultation_id}/answers', props.consultation))
const building = ref('')
const home = shallowRef<Home | null>(null)
const sending = useAction()

// Preselect the first building that the consultation concerns.
watchEffect(() => {
  const codes = props.consultation.places.flatMap(({ code, successors = [] }) => [code, ...successors])
  building.value ||= buildings.value.find(each => codes.includes(each.code) || codes.includes(each.parent!))?.code ?? ''
})
const savedAnswer = computed(() =>
  answersQuery.data.value?.items.find(({ household }) => household === home.value?.code),
)

/** Record the household's answer by the index of its option. Null deletes the answer. */
async function recordAnswer(option: number | null) {
  const path = url('/consultations/{consultation_id}/door-answers', props.consultation)
  await sending.run(() => api.post(path, { household: home.value!.code, option }))
  await answersQuery.refresh()
  emit('entered')
}

function nextHousehold() {
  home.value = null
  sending.error = ''
}
</script>

<template>
  <section class="card" :aria-label="t.door">
    <h3>{{ t.door }}</h3>
    <template v-if="home">
      <p>
        <strong>{{ nameOf(home) }}</strong>
      </p>
      <p v-if="savedAnswer" role="status">
        {{ savedAnswer.at_door ? t.entered(consultation.options[savedAnswer.option!]!.text) : t.itself }}
      </p>
      <template v-if="!savedAnswer || savedAnswer.at_door">
        <button
          v-for="(each, index) in consultation.options"
          :key="index"
          type="button"
          class="button"
          :disabled="sending.busy"
          @click="recordAnswer(index)"
        >
          {{ each.text }}
        </button>
        <button
          v-if="savedAnswer"
          type="button"
          class="button plain"
          :disabled="sending.busy"
          @click="recordAnswer(null)"
        >
          {{ t.takeBack }}
        </button>
      </template>
      <ErrorMessage :error="sending.error" />
      <button type="button" class="button main" @click="nextHousehold">{{ t.next }}</button>
    </template>
    <template v-else>
      <SelectField
        v-model="building"
        :label="t.building"
        :options="buildings.map(each => ({ value: each.code, label: nameOf(each) }))"
      />
      <HouseholdFinder v-if="building" :key="building" :building="building" @chosen="home = $event" />
    </template>
  </section>
</template>
