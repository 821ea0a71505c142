<script setup lang="ts">
import { computed } from 'vue'
import type { ListedPerson } from '../../api/types'
import { periodOf } from '../accounts/staff'
import { postOf } from './slips'
import { t } from './words'

/** The posts that a file does not name for the people in it. The model has the keys of those chosen to end. */
const { people } = defineProps<{ people: ListedPerson[]; isLoaded: boolean; disabled: boolean }>()
const ending = defineModel<string[]>({ required: true })

const posts = computed(() =>
  people.flatMap(({ display_name, login, unlisted = [] }) =>
    unlisted.map(({ appointment, key, ended }) => {
      const period = (appointment.first_day || appointment.last_day) && periodOf(appointment)
      return { key, ended, name: [`${display_name} ${login}`, postOf(appointment), period].filter(Boolean).join(' · ') }
    }),
  ),
)
const keys = computed(() => posts.value.flatMap(each => each.key ?? []))
</script>

<template>
  <fieldset v-if="posts.length" :disabled="disabled">
    <legend>{{ t.unlisted }}</legend>
    <p v-if="!isLoaded && keys.length" class="soft">{{ t.unlistedHow }}</p>
    <ul>
      <li v-for="each in posts" :key="each.name">
        <p v-if="!each.key">{{ each.name }} <span class="soft">{{ t.ofOperator }}</span></p>
        <p v-else-if="isLoaded">{{ each.name }} <strong>{{ each.ended ? t.ended : t.kept }}</strong></p>
        <label v-else class="tick"><input v-model="ending" type="checkbox" :value="each.key">{{ each.name }}</label>
      </li>
    </ul>
    <button v-if="!isLoaded && keys.length > 1" type="button" class="button" @click="ending = ending.length ? [] : keys">{{ ending.length ? t.chooseNone : t.chooseAll }}</button>
  </fieldset>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: var(--gap-3) var(--gap-4);
  border: 1px solid var(--line);
  border-radius: var(--round);
}
legend {
  font-weight: bold;
}
ul {
  margin: var(--gap-2) 0;
}
</style>
