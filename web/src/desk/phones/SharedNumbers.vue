<script setup lang="ts">
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import HolderLink from './HolderLink.vue'
import { t } from './words'

// Lists phone numbers that several households share.

const sharedNumbersQuery = useListQuery(() => url('/phones/shared', {}))
</script>

<template>
  <Listing :query="sharedNumbersQuery" :empty="!sharedNumbersQuery.data.value?.items.length" :empty-text="t.nothing">
    <ol>
      <li v-for="number in sharedNumbersQuery.data.value?.items" :key="number.holders[0]?.person_id">
        <p>
          <b>{{ number.phone }}</b>
          · {{ t.households(number.households) }}
        </p>
        <HolderLink v-for="person in number.holders" :key="person.person_id" :person="person" />
      </li>
    </ol>
  </Listing>
</template>
