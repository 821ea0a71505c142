<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { read, readList } from '../../api/answers'
import { loadCopy } from '../../api/copies'
import { url } from '../../api/routes'
import type { CommitmentView, Doorsteps } from '../../api/types'
import { t } from '../../care/round/words'
import Watches from '../../care/Watches.vue'
import { t as care } from '../../care/words'
import { t as courtyard } from '../../decisions/courtyard/words'
import { entries, waiting } from '../../outbox/outbox'
import { wide } from '../../router/router'
import Restored from '../../session/restore/Restored.vue'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import LinkCard from '../../ui/LinkCard.vue'
import Listing from '../../ui/Listing.vue'
import ListRow from '../../ui/ListRow.vue'
import { localized, nameOf, words } from '../../words/words'
import CaseRows from '../CaseRows.vue'
import CheckRows from '../CheckRows.vue'
import { keepCases, keepHouseholds } from '../day'
import Frame from '../Frame.vue'
import Kept from '../Kept.vue'
import { stateOf, unsentStep } from './errand'

/** What a grid worker has to do today: places to check, households to visit, promises to keep. */
const checks = hasRole('grid_worker') ? readList(url('/desks/checks', { order: 'due' })) : null
const dangers = checks && readList(url('/cases', { live_danger: true }))
const round = read(() => '/round')
const help = read(() => '/volunteers').answer
const applicants = computed(
  () => help.value?.teams.flatMap(({ roster = [] }) => roster.filter(({ accepted }) => !accepted)).length ?? 0,
)
const requests = computed(
  () => applicants.value + (help.value?.tasks.filter(({ state }) => state === 'open').length ?? 0),
)
if (checks && dangers) {
  for (const list of [dangers, checks]) watch(list.answer, page => page && !list.problem.value && keepCases(page.items))
  watch(round.answer, found => found && !round.problem.value && keepHouseholds(found))
}

const written = computed(() => entries.value.filter(({ state }) => state !== 'arrived'))
/** More cards than these would push the day's list off the screen. */
const MOST_UNFOLDED = 2
const folded = computed(() => (waiting.value.length > MOST_UNFOLDED ? waiting.value : []))
/** What has been written down already, and waits for a network. */
const isWritten = (each: CommitmentView) =>
  written.value.some(
    ({ body, state }) =>
      state === 'waiting' &&
      (each.kind === 'visit' ? !!body.met && body.household === each.household : body.keeps === each.commitment_id),
  )
const items = computed(() => round.answer.value?.items.filter(each => !isWritten(each)) ?? [])
const due = computed(() => items.value.filter(({ kind }) => kind !== 'errand'))
const errands = computed(() => items.value.flatMap(each => (each.errand ? [{ ...each, errand: each.errand }] : [])))
const homes = shallowRef<Doorsteps['items']>([])
void loadCopy<Doorsteps>('/round/homes').then(copy => (homes.value = copy?.answer.items ?? []))
const nameOfHome = (household: unknown) => nameOf(homes.value.find(({ code }) => code === household))
/** The promises of entries that the system does not have yet. */
const promised = computed(() =>
  written.value.flatMap(({ key, body: { promise, promise_by: by, confidential, household } }) => {
    if (!promise) return []
    const address = !confidential && nameOfHome(household)
    const note = [address, t.promiseWaits].filter(Boolean).join(' · ')
    return [{ key, about: confidential ? t.confidentialMatter : String(promise), note, by: String(by) }]
  }),
)
/** The errands that the system does not have yet. */
const taken = computed(() =>
  written.value
    .filter(({ path, state }) => path === '/round/errands' && state === 'waiting')
    .map(({ key, body: { about, household, until } }) => ({
      key,
      about: String(about),
      note: [nameOfHome(household), t.errandWaits].filter(Boolean).join(' · '),
      until: t.untilDay(formatFullDate(String(until))),
    })),
)

const DAYS = [t.today, t.tomorrow, t.dayAfter]
const daysUntil = ({ due_on: day }: CommitmentView) =>
  (Date.parse(day) - Date.parse(round.answer.value!.today)) / 86_400_000
const whenOf = (each: CommitmentView) =>
  daysUntil(each) < 0 ? t.late : (DAYS[daysUntil(each)] ?? formatFullDate(each.due_on))
const dayNamed = (day: string) => DAYS.find((_, ahead) => localDay(ahead) === day) ?? formatFullDate(day)
const noteOf = ({ kind, seen_on: seen, household, confidential }: CommitmentView, address: string) =>
  kind === 'visit'
    ? seen
      ? t.seen(formatFullDate(seen))
      : t.neverSeen
    : [t.promised, household && !confidential && address].filter(Boolean).join(' · ')
const named = ({ address }: CommitmentView) => localized(address)
const addressOf = ({ kind, commitment_id: id, household }: CommitmentView) =>
  `/diary/${household ?? 'new'}${kind === 'promise' ? `#${id}` : ''}`
</script>

<template>
  <Frame>
    <h1>{{ words.today }}</h1>
    <section v-if="dangers?.answer.value?.items.length">
      <h2>{{ t.dangers }}</h2>
      <Listing :reading="dangers" :empty="false" nothing=""><CaseRows :page="dangers.answer.value" /></Listing>
    </section>
    <Restored />
    <p v-if="round.answer.value?.written.entries" class="soft">{{ t.done(round.answer.value.written) }}</p>
    <Watches />
    <div class="links first">
      <a class="button main" href="/diary/new">{{ t.write }}</a>
      <a class="button" href="/errands/new">{{ t.takeErrand }}</a>
    </div>
    <Kept :entries="written.filter(each => !folded.includes(each))" />
    <details v-if="folded.length" class="fold">
      <summary>{{ t.manyWait(folded.length) }}</summary>
      <Kept :entries="folded" />
    </details>
    <section v-if="checks && (checks.answer.value?.items.length || wide.matches)">
      <h2><a v-if="wide.matches" href="/desk/checks">{{ words.checks }}</a><template v-else>{{ words.checks }}</template></h2>
      <CheckRows :page="checks.answer.value" />
    </section>
    <section>
      <h2>{{ t.due }}</h2>
      <ul v-if="promised.length">
        <ListRow v-for="each in promised" :key="each.key" :title="each.about" :note="each.note" :state="dayNamed(each.by)" tone="waits" />
      </ul>
      <p v-if="promised.length" class="soft">{{ t.opensOnceSent }}</p>
      <Listing :reading="round" :empty="!due.length && !promised.length" :nothing="t.nothingDue">
        <ul>
          <LinkCard
            v-for="each in due"
            :key="each.commitment_id"
            :href="addressOf(each)"
            :title="each.kind === 'visit' ? named(each) : each.confidential ? t.confidentialPromise : each.about"
            :note="[each.kind === 'visit' && each.about, noteOf(each, named(each))].filter(Boolean).join(' · ')"
            :state="whenOf(each)"
            :waits="!daysUntil(each)"
            :late="daysUntil(each) < 0"
          />
        </ul>
      </Listing>
    </section>
    <section v-if="errands.length || taken.length">
      <h2>{{ t.errands }}</h2>
      <ul>
        <ListRow v-for="each in taken" :key="each.key" :title="each.about" :note="each.note" :state="each.until" tone="waits" />
        <LinkCard
          v-for="each in errands"
          :key="each.commitment_id"
          :href="`/errands/${each.commitment_id}`"
          :title="each.about"
          :note="[named(each), each.lacks_principal && t.noPrincipal].filter(Boolean).join(' · ')"
          :state="unsentStep(each.commitment_id, waiting)?.state ?? stateOf(each)"
          :late="!each.errand.office && !unsentStep(each.commitment_id, waiting) && daysUntil(each) < 0"
        />
      </ul>
      <p v-if="taken.length" class="soft">{{ t.opensOnceSent }}</p>
    </section>
    <div class="links">
      <a class="button plain" href="/diary">{{ t.diary }}</a>
      <a class="button plain" href="/errands">{{ t.allErrands }}</a>
      <a class="button plain" href="/watches/new">{{ care.agree }}</a>
      <a class="button plain" href="/volunteers">{{ care.volunteers }}<template v-if="requests"> ({{ requests }})</template></a>
      <a class="button plain" href="/courtyard/all">{{ courtyard.title }}</a>
      <a class="button plain" href="/cards">{{ care.cards }}</a>
    </div>
  </Frame>
</template>

<style scoped>
section {
  margin-top: var(--gap-6);
}
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-3);
}
.links {
  display: grid;
  gap: var(--gap-2);
  margin-top: var(--gap-6);
  grid-template-columns: repeat(auto-fit, minmax(max(8rem, 40%), 1fr));
}
.first {
  margin-top: var(--gap-3);
}
</style>
