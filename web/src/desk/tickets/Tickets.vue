<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import type { TicketCase } from '../../api/types'
import { t } from '../../case/tickets/words'
import { inOneLanguage } from '../../district/title'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import { named, words } from '../../words/words'
import Frame from '../Frame.vue'
import { downloadResultsOf } from './sheet'
import SheetImport from './SheetImport.vue'

/** The city's 12345 platform: its spreadsheet goes in and comes back, and what it still waits for. */
const open = read(() => '/city-tickets', { isPrivate: true })
const listed = computed(() =>
  [...(open.answer.value?.items ?? [])].sort((one, other) => Number(other.danger) - Number(one.danger)),
)
const stateOf = ({ state, lead, danger }: TicketCase): string =>
  [danger && words.danger, words.states[state], lead && named(open.answer.value?.names, lead)]
    .filter(Boolean)
    .join(' · ')
const day = ref(localDay())
const downloading = useAction()
</script>

<template>
  <Frame :title="t.title">
    <article class="page">
      <header><h2>{{ t.title }}</h2></header>
      <SheetImport v-if="hasRole('hotline')" kind="tickets" @imported="open.refresh" />
      <details v-if="hasRole('hotline')" class="open fold">
        <summary>{{ t.withoutFile }}</summary>
        <form class="wrap" @submit.prevent="downloading.run(() => downloadResultsOf(day))">
          <div class="field">
            <label for="imported-on">{{ t.importedOn }}</label>
            <input id="imported-on" v-model="day" class="input" type="date" :max="localDay()" required>
          </div>
          <button class="button" :disabled="downloading.busy">{{ downloading.busy ? t.working : t.resultsOfDay }}</button>
        </form>
        <ErrorMessage :error="downloading.error" />
      </details>
      <section class="open">
        <h3>{{ t.waiting }}</h3>
        <Listing :reading="open" :empty="!open.answer.value?.items.length" :nothing="t.noneWaiting">
          <ul>
            <li v-for="each in listed" :key="each.case_id">
              <a :href="`/cases/${each.case_id}`">{{ inOneLanguage(each.excerpt ?? '') || each.number }}</a>
              <span :class="{ late: isPast(each.due_at) }">{{ each.due_at ? (isPast(each.due_at) ? t.wasDue : t.dueBy)(formatDateTime(each.due_at)) : '' }}</span>
              <span class="soft">{{ [each.ticket, each.urgency].filter(Boolean).join(' · ') }}</span>
              <span :class="each.danger ? 'late' : 'soft'">{{ stateOf(each) }}</span>
            </li>
          </ul>
        </Listing>
      </section>
    </article>
  </Frame>
</template>

<style scoped>
header {
  padding-top: var(--gap-4);
}
.open {
  grid-column: 1 / -1;
}
form {
  align-items: end;
}
li {
  display: grid;
  gap: 0 var(--gap-4);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
.late {
  color: var(--seal);
}
@media (min-width: 40rem) {
  li {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  li > :nth-child(even) {
    text-align: right;
  }
}
</style>
