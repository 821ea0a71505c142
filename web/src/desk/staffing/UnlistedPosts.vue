<script setup lang="ts">
import { computed } from 'vue'
import type { ListedPerson } from '../../api/types'
import { formatPeriod } from '../accounts/staff'
import { formatPost } from './slips'
import { t } from './words'

/** Lists posts that people in the file hold but the file omits. The model has the keys of the posts to end. */
const { people } = defineProps<{ people: ListedPerson[]; isImported: boolean; disabled: boolean }>()
const postsToEnd = defineModel<string[]>({ required: true })

const posts = computed(() =>
  people.flatMap(({ display_name, login, unlisted = [] }) =>
    unlisted.map(({ appointment, key, ended }) => {
      const period = (appointment.first_day || appointment.last_day) && formatPeriod(appointment)
      return {
        key,
        ended,
        name: [`${display_name} ${login}`, formatPost(appointment), period].filter(Boolean).join(' · '),
      }
    }),
  ),
)
const endableKeys = computed(() => posts.value.flatMap(post => post.key ?? []))
</script>

<template>
  <fieldset v-if="posts.length" :disabled="disabled">
    <legend>{{ t.unlisted }}</legend>
    <p v-if="!isImported && endableKeys.length" class="soft">{{ t.unlistedHow }}</p>
    <ul>
      <li v-for="post in posts" :key="post.name">
        <p v-if="!post.key">
          {{ post.name }}
          <span class="soft">{{ t.ofOperator }}</span>
        </p>
        <p v-else-if="isImported">
          {{ post.name }}
          <strong>{{ post.ended ? t.ended : t.kept }}</strong>
        </p>
        <label v-else class="tick">
          <input v-model="postsToEnd" type="checkbox" :value="post.key" />
          {{ post.name }}
        </label>
      </li>
    </ul>
    <button
      v-if="!isImported && endableKeys.length > 1"
      type="button"
      class="button"
      @click="postsToEnd = postsToEnd.length ? [] : endableKeys"
    >
      {{ postsToEnd.length ? t.chooseNone : t.chooseAll }}
    </button>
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
