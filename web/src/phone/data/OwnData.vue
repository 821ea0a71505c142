<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api, download } from '../../api/client'
import type { OwnData } from '../../api/types'
import { formatFullDate, formatDateTime } from '../../time/format'
import { inChinese, words } from '../../words/words'
import Frame from '../Frame.vue'
import Requests from './Requests.vue'
import { t } from './words'

/** What the system knows of me, and who has looked at it. It is never stored on the phone, which others may use. */
const data = ref<OwnData>()
const sending = useAction({ concurrent: true })
const state = ref<'' | 'saving' | 'saved'>('')

const UNKNOWN_BIRTHDAY = '0001-01-01'
const FIELDS = ['name', 'birthday', 'id_number', 'phone', 'address', 'died_on'] as const
const known = computed(() =>
  FIELDS.flatMap(field => {
    const value = data.value?.record.person?.[field]
    return value && value !== UNKNOWN_BIRTHDAY
      ? [{ field, value: field === 'birthday' || field === 'died_on' ? formatFullDate(value) : value }]
      : []
  }),
)
const places = computed(() =>
  (['homes', 'property'] as const)
    .map(kind => ({ kind, items: data.value?.record[kind] ?? [] }))
    .filter(({ items }) => items.length),
)
const answers = computed(() => data.value?.statements.filter(({ kind }) => kind.endsWith('answer')) ?? [])

const period = ({ since, until }: { since: string; until: string | null }) =>
  until ? t.between(formatFullDate(since), formatFullDate(until)) : t.since(formatFullDate(since))
const fieldsOf = (fields: string[]) => fields.map(each => t.fields[each] ?? each).join(inChinese() ? '、' : ', ')

const read = () => sending.run(async () => (data.value = await api.get('/me/data')))

const saveAll = () =>
  sending.run(
    async () => {
      state.value = 'saving'
      await download('/me/data/file')
      state.value = 'saved'
    },
    () => (state.value = ''),
  )

void read()
</script>

<template>
  <Frame back="/me">
    <h1>{{ words.ownData }}</h1>
    <p v-if="!data && !sending.error" class="soft" role="status">{{ words.loading }}</p>
    <div v-if="sending.error" class="refused" role="alert">
      <p>{{ sending.error }}</p>
      <button v-if="!data" type="button" class="button" @click="read">{{ words.tryAgain }}</button>
    </div>
    <template v-if="data">
      <p>{{ t.how }}</p>
      <section>
        <h2>{{ t.seen }}</h2>
        <p class="soft">{{ t.seenHow }}</p>
        <ul v-if="data.record.seen_by?.length">
          <li v-for="each in data.record.seen_by" :key="each.at">
            <p><b v-if="each.name">{{ each.name }}</b> {{ fieldsOf(each.fields) }}</p>
            <p class="soft">{{ formatDateTime(each.at) }} · {{ each.reason }}</p>
          </li>
        </ul>
        <p v-else class="nothing">{{ t.unseen }}</p>
      </section>
      <section>
        <h2>{{ t.register }}</h2>
        <dl v-if="known.length">
          <div v-for="{ field, value } in known" :key="field"><dt class="soft">{{ t.fields[field] }}</dt><dd>{{ value }}</dd></div>
        </dl>
        <p v-else class="nothing">{{ t.notRegistered }}</p>
      </section>
      <section v-for="{ kind, items } in places" :key="kind">
        <h2>{{ t[kind] }}</h2>
        <ul>
          <li v-for="each in items" :key="each.since + each.address.zh"><p>{{ inChinese() ? each.address.zh : each.address.en }}</p><p class="soft">{{ period(each) }}</p></li>
        </ul>
      </section>
      <section v-if="data.record.notes?.length">
        <h2>{{ t.fields.home_notes }}</h2>
        <p class="soft">{{ t.notesHow }}</p>
        <ul>
          <li v-for="(each, at) in data.record.notes" :key="at"><p>{{ each.text }}</p><p class="soft">{{ formatDateTime(each.at) }}</p></li>
        </ul>
      </section>
      <Requests :requests="data.record.requests ?? []" @asked="read" />
      <section>
        <h2>{{ t.votes }}</h2>
        <p class="soft">{{ t.votesHow }}</p>
        <ul v-if="data.votes.length">
          <li v-for="each in data.votes" :key="each.entitlement_id"><a :href="`/votes/${each.vote_id}`">{{ each.title }}</a><p class="soft">{{ each.used ? t.used : t.unused }}</p></li>
        </ul>
        <p v-else class="nothing">{{ t.noVotes }}</p>
      </section>
      <section v-if="answers.length">
        <h2>{{ t.answers }}</h2>
        <ul>
          <li v-for="each in answers" :key="each.about + each.at"><a :href="`/courtyard/${each.about}`">{{ each.title }}</a><p>{{ each.text }}</p><p class="soft">{{ formatDateTime(each.at) }}<template v-if="each.kind === 'door_answer'"> · {{ t.atDoor }}</template></p></li>
        </ul>
      </section>
      <section>
        <h2>{{ t.more }}</h2>
        <ul>
          <li><a href="/records">{{ t.reports(data.reports.length) }}</a></li>
          <li v-if="data.statements.length > answers.length"><a href="/decide">{{ t.statements(data.statements.length - answers.length) }}</a></li>
          <li v-if="data.questions?.length">{{ t.questions(data.questions.length) }}</li>
          <li><a href="/messages">{{ t.messages(data.messages.length) }}</a></li>
        </ul>
      </section>
      <section class="save">
        <button type="button" class="button main" :disabled="state === 'saving'" aria-describedby="save-how" @click="saveAll">{{ t.save }}</button>
        <p id="save-how" class="soft">{{ t.saveHow }}</p>
        <p role="status">{{ state === 'saved' ? t.saved : '' }}</p>
      </section>
    </template>
  </Frame>
</template>

<style scoped>
section {
  margin-top: var(--gap-6);
}
ul,
dl {
  margin-top: var(--gap-2);
  border-radius: var(--rounder);
  background: var(--paper);
}
li,
dl > div {
  padding: var(--gap-3) var(--gap-4);
  overflow-wrap: anywhere;
}
li + li,
dl > div + div {
  border-top: 1px solid var(--line);
}
/* Large letters leave no room beside a name: an identity number then stands below it, in one line. */
dl > div {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-4);
}
dt {
  flex: 0 0 7rem;
}
dd {
  flex: 1 1 10rem;
  font-variant-numeric: tabular-nums;
}
li > a {
  display: flex;
  align-items: center;
  min-height: 2rem;
}
.nothing {
  margin-top: var(--gap-2);
}
.save,
.refused {
  display: grid;
  gap: var(--gap-2);
}
.refused {
  margin: var(--gap-4) 0;
  justify-items: start;
}
</style>
