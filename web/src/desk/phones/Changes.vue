<script setup lang="ts">
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import Change from './Change.vue'
import Holder from './Holder.vue'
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
      <li v-for="each in list.answer.value?.items" :key="each.change_id">
        <Holder :person="each.person" />
        <Change :change="each" />
      </li>
    </ol>
  </Listing>
</template>
