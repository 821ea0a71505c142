<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { AgendaItem } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { categoryLabel, nameOfCode } from '../../district/names'
import { formatRelative } from '../../time/format'
import ItemRow from '../../ui/ItemRow.vue'
import { t } from './words'

/** The case of an agenda item, as a link. Its words are loaded if the item came without them. */
const { item } = defineProps<{ item: AgendaItem }>()

const view = item.excerpt == null ? useQuery(() => url('/cases/{case_id}', item)).data : undefined
const title = computed(() => caseTitle(item.excerpt ?? view?.value?.excerpt, item))
</script>

<template>
  <ItemRow
    :to="`/cases/${item.case_id}`"
    :facts="[
      categoryLabel(item, item.escalated_at),
      nameOfCode(item.community),
      item.number,
      t.escalated(formatRelative(Date.parse(item.escalated_at))),
    ]"
  >
    <template #title>
      <strong>{{ title }}</strong>
    </template>
    <span class="soft unprinted">{{ t.seeCase }}</span>
  </ItemRow>
</template>
