<script setup lang="ts">
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import HolderLink from './HolderLink.vue'
import PhoneChange from './PhoneChange.vue'
import { t } from './words'

/** Lists the changes of phone numbers in the district; with `nearVote`, those made close to a vote. */
const { nearVote } = defineProps<{ nearVote: boolean }>()
const changesQuery = useListQuery(() => url('/phones/changes', { near_vote: nearVote }))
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
