<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { Problem } from '../../api/call'
import { href, url } from '../../api/routes'
import { t } from '../../case/public/words'
import { account, hasRole } from '../../session/session'
import WithoutPhone from '../../signin/guest/WithoutPhone.vue'
import SignIn from '../../signin/SignIn.vue'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { named, words } from '../../words/words'
import Frame from '../Frame.vue'
import { choice, listAddress, spotName } from './matters'
import Part from './Part.vue'
import Standing from './Standing.vue'

/** One public matter. Whoever must sign in does so at its address, and so comes back to it. */
const props = defineProps<{ caseId: string }>()

const reading = read(() => url('/nearby/{case_id}', { case_id: props.caseId }))
const matter = computed(() => reading.answer.value?.items[0])
const names = computed(() => reading.answer.value?.names)
const isGone = computed(() => reading.problem.value instanceof Problem && reading.problem.value.status === 404)
const back = computed(() => listAddress(choice.place ?? matter.value?.community ?? null))
const isSigningIn = ref(!account.value && !!history.state?.wish)

const facts = computed(() => {
  const { community, reported_at, lead, due_at, closed_at, urged_at } = matter.value!
  return [
    [t.where, `${named(names.value, community)} · ${spotName(matter.value!, names.value)}`],
    [t.reportedAt, `${formatDateTime(reported_at)} · ${words.supporters(matter.value!.reports)}`],
    [t.department, named(names.value, lead)],
    [t.due, due_at && formatDateTime(due_at)],
    [t.urgedAt, urged_at && formatDateTime(urged_at)],
    [t.closedAt, closed_at && formatDateTime(closed_at)],
  ].filter(([, value]) => value)
})
</script>

<template>
  <template v-if="isSigningIn">
    <aside class="why" :aria-label="t.title">
      <button type="button" class="button plain" @click="isSigningIn = false">‹ {{ words.back }}</button>
      <p>{{ t.signInFirst }}</p>
      <WithoutPhone class="guest" />
    </aside>
    <SignIn />
  </template>
  <Frame v-else :back="back">
    <div class="stack">
      <h1>{{ matter ? named(names, matter.category) : t.title }}</h1>
      <template v-if="isGone">
        <p>{{ t.gone }}</p>
        <a class="button" :href="back">{{ t.others }}</a>
      </template>
      <Listing v-else :reading="reading" :empty="false" nothing="">
        <template v-if="matter">
          <div class="card">
            <Standing :matter="matter" />
            <img v-if="matter.picture" :key="matter.picture.media_id" :src="href(url('/nearby/{case_id}/picture', matter))" :alt="t.picture(named(names, matter.category))">
            <dl>
              <div v-for="[name, value] in facts" :key="name!"><dt class="soft">{{ name }}</dt><dd>{{ value }}</dd></div>
            </dl>
          </div>
          <Part v-if="!account || hasRole('resident') || hasRole('grid_worker')" :key="matter.case_id" :matter="matter" @sign-in="isSigningIn = true" />
        </template>
      </Listing>
    </div>
  </Frame>
</template>

<style scoped>
.why {
  display: grid;
  grid-template-columns: auto 1fr;
  align-items: center;
  gap: var(--gap-2);
  max-width: 40rem;
  margin: 0 auto;
  padding: var(--gap-3) var(--gap-4) 0;
}
.guest {
  grid-column: 1 / -1;
}
dl {
  display: grid;
  gap: var(--gap-2);
  overflow-wrap: anywhere;
}
img {
  width: 100%;
  max-height: 20rem;
  border-radius: var(--round);
  object-fit: contain;
}
</style>
