<script setup lang="ts">
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import HolderLink from './HolderLink.vue'
import PhoneChange from './PhoneChange.vue'
import { t } from './words'

/** Lists the district's phone number changes that await confirmation, or were made close to a vote. */
const { only } = defineProps<{ only: 'pending' | 'near_vote' }>()
const changesQuery = useListQuery(
  () => url('/phones/changes', { pending: only === 'pending', near_vote: only === 'near_vote' }),
  undefined,
  { isPrivate: true },
)
</script>

<template>
  <Listing :query="changesQuery" :empty="!changesQuery.data.value?.items.length" :empty-text="t.nothing">
    <ol>
      <li v-for="change in changesQuery.data.value?.items" :key="change.change_id">
        <HolderLink :person="change.person" />
        <PhoneChange :change="change" />
      </li>
    </ol>
  </Listing>
</template>
