<script setup lang="ts">
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import HolderLink from './HolderLink.vue'
import PhoneChange from './PhoneChange.vue'
import { t } from './words'

/** The district's changed numbers. */
const { only } = defineProps<{ only: 'pending' | 'near_vote' }>()
const list = readList(
  () => url('/phones/changes', { pending: only === 'pending', near_vote: only === 'near_vote' }),
  undefined,
  { isPrivate: true },
)
</script>

<template>
  <Listing :reading="list" :empty="!list.answer.value?.items.length" :nothing="t.nothing">
    <ol>
      <li v-for="change in list.answer.value?.items" :key="change.change_id">
        <HolderLink :person="change.person" />
        <PhoneChange :change="change" />
      </li>
    </ol>
  </Listing>
</template>
