<script setup lang="ts">
import { watch } from 'vue'
import { readList } from '../api/answers'
import { url } from '../api/routes'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import CheckRows from './CheckRows.vue'
import Frame from './Frame.vue'
import { prefetchCases } from './prefetch'

const casesQuery = readList(url('/desks/checks', { order: 'due' }))
watch(casesQuery.answer, page => {
  if (page && !casesQuery.problem.value) void prefetchCases(page.items)
})
</script>

<template>
  <Frame>
    <h1>{{ words.checks }}</h1>
    <Listing :reading="casesQuery" :empty="!casesQuery.answer.value?.items.length" :nothing="words.nothingToCheck">
      <CheckRows :page="casesQuery.answer.value" />
    </Listing>
  </Frame>
</template>
