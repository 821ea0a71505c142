<script setup lang="ts">
import { computed } from 'vue'
import { loadMoreWhile } from '../../api/paging'
import { readMatters } from '../../decisions/courtyard/matters'
import Summary from '../../decisions/courtyard/Summary.vue'
import { t } from '../../decisions/courtyard/words'
import { id } from '../../router/router'
import LinkCard from '../../ui/LinkCard.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import Consultation from './Consultation.vue'

// The consultations and small hearings of a community at `/courtyard/all`, and one of them by its id.

const { matters, query: mattersQuery } = readMatters()
const selectedMatter = computed(() => matters.value.find(each => each.id === id.value)?.view)
loadMoreWhile(mattersQuery, () => id.value !== 'all' && !selectedMatter.value)
</script>

<template>
  <Frame :back="selectedMatter ? '/courtyard/all' : '/'">
    <h1 :class="{ unseen: selectedMatter }">{{ t.title }}</h1>
    <Consultation v-if="selectedMatter && 'options' in selectedMatter" :id="id" :key="id" />
    <Summary v-else-if="selectedMatter" :matter="selectedMatter" />
    <Listing v-else :query="mattersQuery" :empty="!matters.length" :empty-text="t.nothing">
      <ul class="stack">
        <LinkCard
          v-for="each in matters"
          :key="each.id"
          :href="`/courtyard/${each.id}`"
          :title="each.view.title"
          :note="each.kind"
          :state="t.states[each.view.state]"
          :waits="each.view.state === 'open'"
        />
      </ul>
    </Listing>
  </Frame>
</template>
