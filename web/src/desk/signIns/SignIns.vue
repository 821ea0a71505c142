<script setup lang="ts">
import { reactive } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { SignInSearchLimits } from '../../api/lengths'
import { useSearch } from '../../api/search'
import CheckboxField from '../../forms/CheckboxField.vue'
import TextField from '../../forms/TextField.vue'
import { formatDate, formatExactTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'
import { t } from './words'

// 登录记录: who signed in, or failed to, when and from where.

const DEBOUNCE_MS = 200
const filter = reactive({ q: '', lastDay: '', failed: false })
const loadPage = (cursor?: string | null) =>
  api.post('/sign-ins/search', {
    q: filter.q.trim(),
    failed: filter.failed,
    ...(filter.lastDay && { last_day: filter.lastDay }),
    ...(cursor && { cursor }),
  })
const {
  data: page,
  error,
  refresh,
} = useSearch(
  () => JSON.stringify(filter),
  () => loadPage(),
  DEBOUNCE_MS,
)

const loadingMore = useAction()
async function showMore() {
  const shown = page.value!
  const next = await loadPage(shown.next_cursor)
  if (page.value === shown) page.value = { ...next, items: [...shown.items, ...next.items] }
}
</script>

<template>
  <Frame :title="t.title">
    <PageLayout :heading="t.title">
      <template #meta>{{ t.about }}</template>
      <div class="wrap">
        <TextField v-model="filter.q" type="search" :label="t.search" v-bind="SignInSearchLimits.q" />
        <TextField v-model="filter.lastDay" type="date" :label="t.lastDay" />
        <CheckboxField v-model="filter.failed" :label="t.onlyFailed" />
      </div>
      <div v-if="page?.items.length" class="records" role="region" :aria-label="t.title" tabindex="0">
        <table class="table">
          <thead>
            <tr>
              <th v-for="column in t.columns" :key="column" scope="col">{{ column }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(record, index) in page.items" :key="index">
              <td>{{ formatDate(record.at) }} {{ formatExactTime(record.at) }}</td>
              <td>
                {{ record.display_name }}
                <span class="soft">{{ record.login || t.unknownAccount }}</span>
              </td>
              <td :class="{ failed: record.outcome !== 'succeeded' }">
                {{ t.outcomes[record.outcome] ?? t.refused }}
                <template v-if="record.attempts && record.attempts > 1">{{ t.repeated(record.attempts) }}</template>
              </td>
              <td>{{ record.address }}</td>
              <td>{{ t.methods[record.method] }}</td>
              <td>{{ record.device }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <p v-else-if="page" class="soft" data-empty>{{ t.nothing }}</p>
      <p v-else-if="!error" role="status">{{ words.loading }}</p>
      <ErrorMessage :error="error || loadingMore.error" />
      <p v-if="error">
        <button type="button" class="button" @click="refresh">{{ words.tryAgain }}</button>
      </p>
      <p v-if="page?.next_cursor">
        <button type="button" class="button" @click="loadingMore.run(showMore)">{{ words.showMore }}</button>
      </p>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.wrap {
  align-items: flex-end;
}
.records {
  overflow-x: auto;
}
table {
  min-width: 44rem;
}
.failed {
  color: var(--seal);
}
</style>
