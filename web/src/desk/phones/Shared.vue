<script setup lang="ts">
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import Holder from './Holder.vue'
import { t } from './words'

/** The numbers of several households. */
const list = readList(() => url('/phones/shared', {}), undefined, { isPrivate: true })
</script>

<template>
  <Listing :reading="list" :empty="!list.answer.value?.items.length" :nothing="t.nothing">
    <ol>
      <li v-for="each in list.answer.value?.items" :key="each.holders[0]?.person_id">
        <p><b>{{ each.phone }}</b> · {{ t.households(each.households) }}</p>
        <Holder v-for="person in each.holders" :key="person.person_id" :person="person" />
      </li>
    </ol>
  </Listing>
</template>
