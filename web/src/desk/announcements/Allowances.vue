<script setup lang="ts">
import { useQuery } from '../../api/query'
import { nameOfCode } from '../../district/names'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import { useChosenRow } from '../chosenRow'
import AllowanceForm from './AllowanceForm.vue'
import { t } from './words'

// Each community's text messages of this month.

const allowancesQuery = useQuery(() => '/announcements/allowances', { skipRefreshAll: true })
const editing = useChosenRow(() => allowancesQuery.data.value?.items, 'community')

function onSaved() {
  editing.value = undefined
  void allowancesQuery.refresh()
}
</script>

<template>
  <details class="fold">
    <summary>{{ t.allowances }}</summary>
    <p class="soft">{{ t.allowancesHow }}</p>
    <Listing :query="allowancesQuery" :empty="false" empty-text="">
      <p v-for="each in allowancesQuery.data.value?.items" :key="each.community">
        <button type="button" class="button plain" @click="editing = each">{{ nameOfCode(each.community) }}</button>
        {{ each.used }} / {{ each.monthly_texts }}
      </p>
    </Listing>
    <Sheet
      :model-value="!!editing"
      :title="editing ? nameOfCode(editing.community) : t.allowances"
      @update:model-value="editing = undefined"
    >
      <AllowanceForm v-if="editing" :allowance="editing" @saved="onSaved" />
    </Sheet>
  </details>
</template>
