<script setup lang="ts">
import { watch } from 'vue'
import { useListQuery } from '../api/query'
import { url } from '../api/routes'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import CheckRows from './CheckRows.vue'
import Frame from './Frame.vue'
import { prefetchCases } from './prefetch'

const casesQuery = useListQuery(url('/desks/checks', { order: 'due' }))
watch(casesQuery.data, page => {
  if (page && !casesQuery.error.value) void prefetchCases(page.items)
})
</script>

<template>
  <Frame>
    <h1>{{ words.checks }}</h1>
    <Listing :query="casesQuery" :empty="!casesQuery.data.value?.items.length" :empty-text="words.nothingToCheck">
      <CheckRows :page="casesQuery.data.value" />
    </Listing>
  </Frame>
</template>
