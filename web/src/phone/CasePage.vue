<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../api/actions'
import { read } from '../api/answers'
import { url } from '../api/routes'
import { now } from '../api/time'
import { entries } from '../outbox/outbox'
import { id } from '../shell/router'
import { categories, may, places } from '../shell/session'
import OnMap from '../map/OnMap.vue'
import Emergency from '../ui/Emergency.vue'
import Listing from '../ui/Listing.vue'
import Loop from '../ui/Loop.vue'
import Speak from '../ui/Speak.vue'
import DangerNotice from '../ui/DangerNotice.vue'
import { moment } from '../words/time'
import { caseTitle } from '../words/title'
import { nameAt, words } from '../words/words'
import AddEvidence from './AddEvidence.vue'
import CheckForm from './CheckForm.vue'
import { Origin } from './care/origin'
import Confidentiality from './Confidentiality.vue'
import { isLiveDanger } from './danger'
import Frame from './Frame.vue'
import ReporterForm from './ReporterForm.vue'
import { markSeen } from './seen'

/** One case in plain words: where it stands, what happens next, what I can do now. */
const of = id.value
const Dangers = defineAsyncComponent(() => import('../desk/danger/Dangers.vue'))
const found = read(() => url('/cases/{case_id}', { case_id: of }))
const course = read(() => url('/cases/{case_id}/timeline', { case_id: of }))
const files = read(() => url('/cases/{case_id}/evidence', { case_id: of }))
const orders = read(() => url('/cases/{case_id}/orders', { case_id: of }))

const view = found.answer
markSeen(of, course.answer, () => view.value?.mine)
const pending = computed(() => entries.value.filter(({ caseId, state }) => caseId === of && state === 'waiting'))
const state = computed(() => (view.value ? (words.states[view.value.state] ?? view.value.state) : ''))
const isLate = computed(() => !!view.value?.due_at && Date.parse(view.value.due_at) < now())
const place = computed(() => {
  const grid = places.value.find(({ code }) => code === view.value?.grid)
  return [nameAt(grid, view.value?.reported_at ?? ''), view.value?.address].filter(Boolean).join(' ')
})
const lines = computed(() =>
  (course.answer.value?.entries ?? []).filter(({ late, step }) => !late && words.happened[step]),
)
const results = computed(() => (orders.answer.value?.items ?? []).flatMap(order => order.result_text ?? []))
const spoken = computed(() =>
  [caseTitle(view.value?.text, view.value?.category), state.value, ...results.value].join('。'),
)
</script>

<template>
  <Frame back="/records">
    <Listing :reading="found" :empty="false" nothing="">
      <article v-if="view">
        <header>
          <Loop :step="view.step || 6" :late="isLate" :size="56" />
          <div>
            <h1>{{ state }}</h1>
            <p v-if="view.due_at && !(view.danger && view.state === 'reported')" class="soft" :class="{ late: isLate }">{{ isLate ? words.late : words.dueBy(moment(view.due_at)) }}</p>
          </div>
        </header>
        <p v-for="entry in pending" :key="entry.key" class="pending" role="status">{{ words.entryKinds[entry.kind] }} · {{ words.isKept }}</p>

        <Emergency v-if="view.mine && isLiveDanger(view)" :reason="words.dangerHeard" />
        <Dangers v-if="may('dispatcher')" :only="of" />
        <DangerNotice v-else-if="!view.mine && !may('resident') && isLiveDanger(view)" />
        <Origin :case-id="view.case_id" :urgent="!!view.danger" />
        <CheckForm v-if="allows(view, 'pass_check')" :case="view" />
        <ReporterForm v-if="view.mine" :case="view" />

        <section class="card">
          <p class="text">{{ caseTitle(view.text, view.category) }}</p>
          <ul v-if="files.answer.value?.items.length" class="pictures">
            <li v-for="(file, index) in files.answer.value.items" :key="file.media_id">
              <video v-if="file.kind === 'video' && file.url" :src="file.url" :poster="file.poster_url ?? undefined" controls preload="none" />
              <a v-else-if="file.url" :href="file.url" target="_blank"><img :src="file.url" :alt="words.photoOf(index + 1)" loading="lazy"></a>
            </li>
          </ul>
          <dl>
            <div><dt>{{ words.where }}</dt><dd>{{ place }}</dd></div>
            <div><dt>{{ words.category }}</dt><dd>{{ nameAt(categories.find(({ code }) => code === view!.category), view.reported_at) || '–' }}</dd></div>
            <div><dt>{{ words.number }}</dt><dd>{{ view.number }}</dd></div>
          </dl>
          <OnMap :point="view.point" :grid="view.grid" />
          <Speak :text="spoken" />
          <Confidentiality :case="view" />
        </section>

        <AddEvidence v-if="view.actions?.some(({ step }) => step === 'add_evidence')" :case="view" />

        <section v-if="results.length" class="card">
          <h2>{{ words.result }}</h2>
          <p v-for="text in results" :key="text">{{ text }}</p>
        </section>

        <section v-if="lines.length" class="card">
          <h2>{{ words.itsCourse }}</h2>
          <ol>
            <li v-for="line in lines" :key="line.position"><span>{{ words.happened[line.step] }}</span><time class="soft">{{ moment(line.at) }}</time></li>
          </ol>
        </section>
      </article>
    </Listing>
  </Frame>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-4);
}
header {
  display: flex;
  align-items: center;
  gap: var(--gap-4);
}
.late {
  color: var(--seal);
}
.pending {
  padding: var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
  font-size: var(--size-s);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.pictures {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(auto-fill, minmax(8rem, 1fr));
}
.pictures img,
.pictures video {
  width: 100%;
  height: 8rem;
  border-radius: var(--round);
  background: var(--sunk);
  object-fit: cover;
}
dl {
  display: grid;
  gap: var(--gap-2);
}
dl div {
  display: flex;
  justify-content: space-between;
  gap: var(--gap-4);
}
dt {
  flex: none;
  color: var(--ink-soft);
}
dd {
  overflow-wrap: anywhere;
  text-align: right;
}
ol {
  display: grid;
  gap: var(--gap-3);
  margin-left: 0.25rem;
  padding-left: var(--gap-4);
  border-left: 2px solid var(--line);
}
ol li {
  position: relative;
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 var(--gap-3);
}
ol li::before {
  position: absolute;
  top: 0.5rem;
  left: calc(-1 * var(--gap-4) - 6px);
  width: 10px;
  height: 10px;
  border-radius: 50%;
  background: var(--river);
  content: '';
}
</style>
