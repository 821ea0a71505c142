<script setup lang="ts">
import { computed } from 'vue'
import type { ListedStaff } from '../../api/types'
import { localized, inChinese } from '../../words/words'
import { formatPost } from './slips'
import { t } from './words'

/** Shows an uploaded staff list: invalid rows grouped by error, then the outcome for each person. */
const { list } = defineProps<{ list: ListedStaff }>()

const rowsByError = computed(() => {
  const groups = new Map<string, string[]>()
  for (const each of list.faults) {
    const message = localized(each)
    groups.set(message, [...(groups.get(message) ?? []), `${t.row(each.row)} ${each.display_name}`.trim()])
  }
  return groups
})
</script>

<template>
  <section v-if="list.faults.length" class="faults">
    <h3>{{ t.faults(list.faults.length) }}</h3>
    <ul tabindex="0">
      <li v-for="[message, rows] in rowsByError" :key="message">
        <strong>{{ message }}</strong>
        <p>{{ rows.join(inChinese() ? '、' : ', ') }}</p>
      </li>
    </ul>
  </section>
  <div v-if="list.people.length" class="people" tabindex="0" role="group" :aria-label="t.title">
    <table class="table">
      <thead>
        <tr>
          <th scope="col">{{ t.rows }}</th>
          <th scope="col">{{ t.name }}</th>
          <th scope="col">{{ t.login }}</th>
          <th scope="col">{{ t.posts }}</th>
          <th scope="col">{{ t.outcome }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="each in list.people" :key="each.login">
          <td>{{ each.rows.join(', ') }}</td>
          <th scope="row">{{ each.display_name }}</th>
          <td>{{ each.login }}</td>
          <td>
            <p v-for="post in each.appointments.map(formatPost)" :key="post">{{ post }}</p>
            <p v-if="each.rows.length > 1 && each.outcome !== 'known'" class="soft">{{ t.merged }}</p>
          </td>
          <td>
            {{ t.outcomes[each.outcome] }}
            <p v-if="each.mailed" class="soft">{{ t.byMail }}</p>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.faults {
  padding: var(--gap-3) var(--gap-4);
  border-left: 4px solid var(--seal);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
ul,
.people {
  max-height: 24rem;
  overflow: auto;
}
li + li {
  margin-top: var(--gap-2);
}
th,
td:last-child {
  white-space: nowrap;
}
</style>
