<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api, download } from '../../api/client'
import { url } from '../../api/routes'
import type { OwnData } from '../../api/types'
import { describeFacts } from '../../care/facts/facts'
import { canDownload } from '../../lib/capabilities'
import { formatFullDate, formatDateTime } from '../../time/format'
import PrivacyLink from '../../ui/PrivacyLink.vue'
import { inChinese, localized, words } from '../../words/words'
import Frame from '../Frame.vue'
import DataRequests from './DataRequests.vue'
import { t } from './words'

// The user's personal data and who has viewed it. Never cached, since the phone may be shared.

const ownData = ref<OwnData>()
const loading = useAction({ concurrent: true })
const downloadState = ref<'' | 'saving' | 'saved'>('')

const UNKNOWN_BIRTHDAY = '0001-01-01'
const FIELDS = ['name', 'birthday', 'id_number', 'phone', 'address', 'died_on'] as const
const personalDetails = computed(() =>
  FIELDS.flatMap(field => {
    const value = ownData.value?.record.person?.[field]
    if (!value || value === UNKNOWN_BIRTHDAY) return []
    const isDate = field === 'birthday' || field === 'died_on'
    return [{ field, value: isDate ? formatFullDate(value) : value }]
  }),
)
const facts = computed(() => describeFacts(ownData.value?.record.facts ?? {}).filter(({ value }) => value))
const places = computed(() =>
  (['homes', 'property'] as const)
    .map(kind => ({ kind, items: ownData.value?.record[kind] ?? [] }))
    .filter(({ items }) => items.length),
)
const answers = computed(() => ownData.value?.statements.filter(({ kind }) => kind.endsWith('answer')) ?? [])

const formatPeriod = ({ since, until }: { since: string; until: string | null }) =>
  until ? t.between(formatFullDate(since), formatFullDate(until)) : t.since(formatFullDate(since))
const formatFieldNames = (fields: string[]) =>
  fields.map(each => t.fields[each] ?? each).join(inChinese() ? '、' : ', ')

const loadData = () => loading.run(async () => (ownData.value = await api.get(url('/me/data', { with_cases: false }))))

const downloadAll = () =>
  loading.run(
    async () => {
      downloadState.value = 'saving'
      await download('/me/data/file', { timeoutS: 120 })
      downloadState.value = 'saved'
    },
    () => (downloadState.value = ''),
  )

void loadData()
</script>

<template>
  <Frame :title="words.ownData" back="/me">
    <p v-if="!ownData && !loading.error" class="soft" role="status">{{ words.loading }}</p>
    <div v-if="loading.error" class="refused" role="alert">
      <p>{{ loading.error }}</p>
      <button v-if="!ownData" type="button" class="button" @click="loadData">{{ words.tryAgain }}</button>
    </div>
    <template v-if="ownData">
      <p>{{ t.how }}</p>
      <section>
        <h2>{{ t.seen }}</h2>
        <p class="soft">{{ t.seenHow }}</p>
        <ul v-if="ownData.record.seen_by?.length">
          <li v-for="access in ownData.record.seen_by" :key="access.at">
            <p>
              <b v-if="access.name">{{ access.name }}</b>
              {{ formatFieldNames(access.fields) }}
            </p>
            <p class="soft">{{ formatDateTime(access.at) }} · {{ localized(access.stock_reason) || access.reason }}</p>
          </li>
        </ul>
        <p v-else class="nothing">{{ t.unseen }}</p>
      </section>
      <section>
        <h2>{{ t.register }}</h2>
        <dl v-if="personalDetails.length">
          <div v-for="{ field, value } in personalDetails" :key="field">
            <dt class="soft">{{ t.fields[field] }}</dt>
            <dd>{{ value }}</dd>
          </div>
          <div v-for="{ label, value } in facts" :key="label">
            <dt class="soft">{{ label }}</dt>
            <dd>{{ value }}</dd>
          </div>
        </dl>
        <p v-else class="nothing">{{ t.notRegistered }}</p>
      </section>
      <section v-for="{ kind, items } in places" :key="kind">
        <h2>{{ t[kind] }}</h2>
        <ul>
          <li v-for="place in items" :key="place.since + place.address.zh">
            <p>{{ localized(place.address) }}</p>
            <p class="soft">{{ formatPeriod(place) }}</p>
          </li>
        </ul>
      </section>
      <section v-if="ownData.record.notes?.length">
        <h2>{{ t.fields.home_notes }}</h2>
        <p class="soft">{{ t.notesHow }}</p>
        <ul>
          <li v-for="(note, index) in ownData.record.notes" :key="index">
            <p>{{ note.text }}</p>
            <p class="soft">{{ formatDateTime(note.at) }}</p>
          </li>
        </ul>
      </section>
      <DataRequests :requests="ownData.record.requests ?? []" @sent="loadData" />
      <section>
        <h2>{{ t.votes }}</h2>
        <p class="soft">{{ t.votesHow }}</p>
        <ul v-if="ownData.votes.length">
          <li v-for="vote in ownData.votes" :key="vote.entitlement_id">
            <a :href="`/votes/${vote.vote_id}`">{{ vote.title }}</a>
            <p class="soft">{{ vote.used ? t.used : t.unused }}</p>
          </li>
        </ul>
        <p v-else class="nothing">{{ t.noVotes }}</p>
      </section>
      <section v-if="answers.length">
        <h2>{{ t.answers }}</h2>
        <ul>
          <li v-for="answer in answers" :key="answer.about + answer.at">
            <a :href="`/courtyard/${answer.about}`">{{ answer.title }}</a>
            <p>{{ answer.text }}</p>
            <p class="soft">
              {{ formatDateTime(answer.at) }}
              <template v-if="answer.kind === 'door_answer'">· {{ t.atDoor }}</template>
            </p>
          </li>
        </ul>
      </section>
      <section>
        <h2>{{ t.more }}</h2>
        <ul>
          <li>
            <a href="/records">{{ t.reports }}</a>
          </li>
          <li v-if="ownData.statements.length > answers.length">
            <a href="/decide">{{ t.statements(ownData.statements.length - answers.length) }}</a>
          </li>
          <li v-if="ownData.questions?.length">{{ t.questions(ownData.questions.length) }}</li>
          <li>
            <a href="/messages">{{ t.messages(ownData.messages.length) }}</a>
          </li>
        </ul>
      </section>
      <section v-if="!canDownload" class="soft">{{ t.downloadInBrowser }}</section>
      <section v-else class="save">
        <button
          type="button"
          class="button"
          :disabled="downloadState === 'saving'"
          aria-describedby="save-how"
          @click="downloadAll"
        >
          {{ t.save }}
        </button>
        <p id="save-how" class="soft">{{ t.saveHow }}</p>
        <p role="status">{{ downloadState === 'saved' ? t.saved : '' }}</p>
      </section>
    </template>
    <PrivacyLink />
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
/* With large text, an identity number moves below its label instead of breaking. */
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
