<script setup lang="ts">
import { useId, watch } from 'vue'
import { nameOfDweller, readDwellers } from './dwellers'
import Household from './round/Household.vue'

/** Somebody whom one looks after: first the household, then one of those who live there. */
defineProps<{
  label: string
  /** What to say if the residents cannot be read. */
  unavailable?: string
}>()
const person = defineModel<string | null>({ required: true })
const household = defineModel<string | null>('household', { default: null })
const { people, fault } = readDwellers(() => household.value)
const name = useId()

watch(household, (_, before) => before && (person.value = null))
watch(people, found => found.length === 1 && (person.value = found[0]!.person_id))
</script>

<template>
  <div class="field" role="group" :aria-label="label">
    <Household v-model="household" :label="label" />
    <div v-if="people.length" class="wrap">
      <label v-for="each in people" :key="each.person_id">
        <input v-model="person" class="unseen" type="radio" :name="name" :value="each.person_id"><span class="button">{{ nameOfDweller(each) }}</span>
      </label>
    </div>
    <p v-if="fault" class="soft" role="status">{{ unavailable ?? fault }}</p>
    <slot v-else />
  </div>
</template>
