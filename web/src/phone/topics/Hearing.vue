<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url, type Url } from '../../api/routes'
import type { HearingView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import { id } from '../../router/router'
import { hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import Opinions from './Opinions.vue'
import Part from './Part.vue'

/** One hearing: when and where, what I can do now, what was answered. */
const of = id.value
const people = read(() => url('/hearings/{hearing_id}/registrations', { hearing_id: of }), { isPushed: true })
/** Read together with one's own registration, or whoever is drawn would first be told that they are not. */
async function readBoth(address: Url<'/hearings/{hearing_id}'>): Promise<HearingView> {
  const answer = await api.get(address)
  await people.refresh()
  return answer
}
const found = read(() => url('/hearings/{hearing_id}', { hearing_id: of }), { ask: readBoth })
const hearing = found.answer
const own = computed(() => people.answer.value?.items[0] ?? null)
</script>

<template>
  <Frame back="/decide">
    <Listing :reading="found" :empty="false" nothing="">
      <article v-if="hearing">
        <header>
          <p class="state">{{ t.hearingStates[hearing.state] }}</p>
          <h1>{{ hearing.title }}</h1>
        </header>
        <dl>
          <div v-if="hearing.held_at"><dt>{{ t.when }}</dt><dd>{{ formatDateTime(hearing.opened_at ?? hearing.held_at) }}</dd></div>
          <div><dt>{{ t.where }}</dt><dd>{{ hearing.venue }}</dd></div>
          <div v-if="hearing.registration_until && ['noticed', 'registration'].includes(hearing.state)">
            <dt>{{ t.registerBy }}</dt><dd>{{ formatDateTime(hearing.registration_until) }}</dd>
          </div>
        </dl>
        <Part v-if="hasRole('resident') && people.answer.value" :hearing="hearing" :own="own" :minutes="people.answer.value" @acted="found.refresh" />
        <Opinions v-if="hearing.opinions.length" :opinions="hearing.opinions" :seat="own?.seat ?? null" />
        <section v-if="hearing.minutes" class="card"><h2>{{ t.minutes }}</h2><p class="text">{{ hearing.minutes }}</p><p class="soft">{{ t.signedBy(hearing.signed, hearing.refused_to_sign, hearing.absent_at_signing ?? 0) }}</p></section>
        <section v-if="hearing.report" class="card"><h2>{{ t.report }}</h2><p class="text">{{ hearing.report }}</p></section>
        <section v-if="hearing.reason" class="card"><h2>{{ t.outcome }}</h2><p class="text">{{ hearing.reason }}</p></section>
      </article>
    </Listing>
  </Frame>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-4);
}
.state {
  color: var(--river);
  font-size: var(--size-s);
  font-weight: 600;
}
dl div {
  display: grid;
  gap: 0 var(--gap-3);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  grid-template-columns: 5em 1fr;
}
dt {
  color: var(--ink-soft);
}
:root[data-elder] dl div {
  grid-template-columns: 1fr;
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
