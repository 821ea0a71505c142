<script setup lang="ts">
import { computed, useId } from 'vue'
import type { Dweller } from '../../api/types'
import { nameOfDweller, readDwellers } from '../../care/dwellers'
import { t } from '../../care/round/words'

/** Who spoke at a household. Nobody is chosen in advance: whoever is named can read the entry. `named` may have left since. */
const { household, named } = defineProps<{
  household: string
  named?: Dweller | null | undefined
  confidential: boolean
}>()
const person = defineModel<string | null>({ required: true })
const { people, fault } = readDwellers(() => household)
const choices = computed(() =>
  named && !people.value.some(each => each.person_id === named.person_id) ? [...people.value, named] : people.value,
)
const name = useId()
</script>

<template>
  <fieldset v-if="choices.length" class="field">
    <legend>{{ t.speaker }}</legend>
    <div class="wrap">
      <label v-for="each in choices" :key="each.person_id">
        <input v-model="person" class="unseen" type="radio" :name="name" :value="each.person_id"><span class="button">{{ nameOfDweller(each) }}</span>
      </label>
      <label><input v-model="person" class="unseen" type="radio" :name="name" :value="null"><span class="button">{{ t.noSpeaker }}</span></label>
    </div>
    <p v-if="!confidential" class="soft">{{ person ? t.speakerReads : t.nobodyReads }}</p>
  </fieldset>
  <p v-else-if="fault" class="soft" role="status">{{ t.speakerLater }}</p>
</template>
