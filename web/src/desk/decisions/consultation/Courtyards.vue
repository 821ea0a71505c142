<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { loadMoreWhile } from '../../../api/paging'
import { readMatters } from '../../../decisions/courtyard/matters'
import { t as courtyardWords } from '../../../decisions/courtyard/words'
import { useChoice } from '../../../router/choice'
import { formatDate } from '../../../time/format'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import Panes from '../../Panes.vue'
import Rows from '../../Rows.vue'
import NewSmallMatter from './NewSmallMatter.vue'
import { t } from './words'

const SmallMatter = defineAsyncComponent(() => import('./SmallMatter.vue'))

// The committee's consultations and small hearings.

const { chosen, choose } = useChoice()
const { matters, query: mattersQuery, refresh } = readMatters()
const rows = computed(() =>
  matters.value.map(({ id, at, kind, view }) => ({
    key: id,
    name: view.title,
    hint: `${kind} · ${formatDate(at)}`,
    state: courtyardWords.states[view.state],
    waits: view.state === 'announced',
  })),
)
const isNew = computed(() => ['ask', 'announce'].includes(chosen.value))
const matter = computed(() => matters.value.find(({ id }) => id === chosen.value))
loadMoreWhile(mattersQuery, () => !!chosen.value && !isNew.value && !matter.value)
</script>

<template>
  <Panes :title="courtyardWords.title" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <div class="wrap">
        <button type="button" class="button" @click="choose('ask')">{{ t.ask }}</button>
        <button type="button" class="button" @click="choose('announce')">{{ t.announce }}</button>
      </div>
    </template>
    <template #list>
      <Listing :query="mattersQuery" :empty="!rows.length" :empty-text="courtyardWords.nothing">
        <Rows v-if="rows.length" :rows="rows" :chosen="chosen" @choose="choose" />
      </Listing>
    </template>
    <PageLayout v-if="isNew" :key="`new ${chosen}`" narrow>
      <NewSmallMatter :is-hearing="chosen === 'announce'" @done="id => refresh().then(() => choose(id))" />
    </PageLayout>
    <SmallMatter v-else-if="matter" :id="matter.id" :key="matter.id" :matter="matter.view" @changed="refresh" />
    <p v-else class="aside">{{ t.choose }}</p>
  </Panes>
</template>
